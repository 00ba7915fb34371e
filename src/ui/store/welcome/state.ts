export interface WelcomeState {
  /** Whether a first-time visitor's welcome is shown in place of the side panel. */
  readonly isWelcomeOpen: boolean;
}

export const initialWelcomeState: WelcomeState = { isWelcomeOpen: false };
