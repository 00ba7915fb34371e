/**
 * The WebSocket of one instructor or student in a live poll, with the limits that protect the server from that client.
 */
import type { WebSocket } from 'ws';

/** A client that lets this much unsent data pile up is disconnected. It gets the current state when it reconnects. */
const MAX_UNSENT_BYTES = 1_000_000;

export interface RateLimit {
  /** The sustained number of messages per second, and the number that may arrive all at the same time. */
  readonly perSecond: number;
  readonly burst: number;
}

export class Peer<Outgoing extends { readonly type: string }> {
  readonly address: string;
  readonly #socket: WebSocket;
  #hasAnsweredPing = true;
  #isSendingBroadcast = false;
  #nextBroadcast: Buffer | undefined;

  constructor(socket: WebSocket, address: string) {
    this.#socket = socket;
    this.address = address;
    // The library closes the socket after an error, such as a message that is too large.
    socket.on('error', () => {});
    socket.on('pong', () => (this.#hasAnsweredPing = true));
  }

  get isOpen(): boolean {
    return this.#socket.readyState === this.#socket.OPEN;
  }

  /** Passes on each message, and disconnects a client that sends too many. */
  listen({ perSecond, burst }: RateLimit, onMessage: (text: string) => void): void {
    let remainingMessages = burst;
    let lastMessageAt = performance.now();
    const countMessage = (): void => {
      const now = performance.now();
      remainingMessages = Math.min(burst, remainingMessages + ((now - lastMessageAt) * perSecond) / 1000) - 1;
      lastMessageAt = now;
      if (remainingMessages < 0) this.disconnect();
    };
    this.#socket.on('ping', countMessage).on('pong', countMessage);
    this.#socket.on('message', (data: Buffer) => {
      countMessage();
      if (this.isOpen) onMessage(data.toString());
    });
  }

  onClose(listener: () => void): void {
    this.#socket.once('close', listener);
  }

  send(message: Outgoing): void {
    if (this.#socket.bufferedAmount > MAX_UNSENT_BYTES) this.disconnect();
    else this.#socket.send(JSON.stringify(message));
  }

  /** Sends a message that all students get. A slow client skips to the newest broadcast. */
  sendBroadcast(json: Buffer): void {
    this.#nextBroadcast = this.#isSendingBroadcast ? json : undefined;
    if (this.#isSendingBroadcast) return;
    this.#isSendingBroadcast = true;
    this.#socket.send(json, { binary: false }, () => {
      this.#isSendingBroadcast = false;
      if (this.#nextBroadcast) this.sendBroadcast(this.#nextBroadcast);
    });
  }

  /** Sends a last message that gives the reason, and closes the socket. */
  closeWith(message: Extract<Outgoing, { type: 'closed' }>): void {
    this.send(message);
    this.#socket.close();
  }

  /** Disconnects the client if it hasn't replied since the previous call. */
  ping(): void {
    if (!this.#hasAnsweredPing) return this.disconnect();
    this.#hasAnsweredPing = false;
    this.#socket.ping();
  }

  disconnect(): void {
    this.#socket.terminate();
  }
}
