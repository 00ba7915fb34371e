/**
 * Tracks whether the user pressed a lesson control since the lesson panel last changed. Only then does the panel take
 * the keyboard focus, so that it never interrupts a user who is working in the cluster view.
 */
let isRequested = false;

export const requestPanelFocus = (): void => {
  isRequested = true;
};

export function takePanelFocusRequest(): boolean {
  const wasRequested = isRequested;
  isRequested = false;
  return wasRequested;
}
