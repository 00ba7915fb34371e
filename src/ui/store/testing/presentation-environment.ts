/** A fake of the browser features that a presentation uses. The test acts as the speaker notes window. */
import type { PresentationChannel } from '../presentation/channel.ts';
import type { PresentationEnvironment } from '../presentation/environment.ts';

export class FakePresentationEnvironment implements PresentationEnvironment {
  allowsPopups = true;
  /** The presentation's position as saved before a reload, or '' for none. */
  savedPosition = '';
  readonly sentMessages: unknown[] = [];
  readonly openedUrls: string[] = [];
  /** Delivers a message from the notes window. */
  receive = (_: unknown): void => {};
  /** Simulates closing the page, by calling the callback that was passed to `onHide`. */
  closePage = (): void => {};
  private talkTimer = '';

  openChannel = (): PresentationChannel => ({
    send: (message) => void this.sentMessages.push(message),
    listen: (listener) => void (this.receive = listener),
    close: () => void (this.receive = () => {}),
  });
  presentationName = (): string => 'mytalk';
  loadTalkTimer = (): string => this.talkTimer;
  saveTalkTimer = (timer: string): void => void (this.talkTimer = timer);
  takePosition = (): string => this.savedPosition;
  savePosition = (position: string): void => void (this.savedPosition = position);
  randomToken = (): string => 'me';
  wallClockTime = (): number => 0;
  openWindow = (url: string): boolean => (this.openedUrls.push(url), this.allowsPopups);
  onHide = (callback: () => void): void => void (this.closePage = callback);
  onShow = (): void => {};
}
