/** The line between the windows of one presentation: a channel that has the presentation's own name, so no other presentation hears it. */

export interface PresentationChannel {
  send(message: unknown): void;
  listen(heard: (message: unknown) => void): void;
  close(): void;
}

const PREFIX = 'raftarium-presentation-';
export const isPresentationName = (name: string): boolean => /^[a-z0-9]{6,24}$/.test(name);

/** Null where the browser has no such channel. */
export function openPresentationChannel(name: string): PresentationChannel | null {
  if (typeof BroadcastChannel === 'undefined') return null;
  const channel = new BroadcastChannel(PREFIX + name);
  return {
    send: (message) => channel.postMessage(message),
    listen: (heard) => channel.addEventListener('message', (event) => heard(event.data)),
    close: () => channel.close(),
  };
}
