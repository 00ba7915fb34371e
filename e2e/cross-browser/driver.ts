/** The few browser operations that the smoke test needs. Elements are found by XPath, which both drivers support. */
export interface BrowserDriver {
  open(url: string): Promise<void>;
  click(xpath: string): Promise<void>;
  /** Presses the keys in the focused element. */
  type(text: string): Promise<void>;
  /** Evaluates a JavaScript expression in the page. Its value must be a string, or a promise of one. */
  evaluate(expression: string): Promise<string>;
  /** Runs `use` with the other operations directed at a new tab, which stays open afterward. */
  inNewTab(use: () => Promise<void>): Promise<void>;
  close(): Promise<void>;
}

export const WINDOW_SIZE = { width: 1440, height: 900 };

/** WebDriver's actions for a click on the center of the box. */
export function clickActions({ x, y, width, height }: DOMRect): readonly object[] {
  const actions = [
    { type: 'pointerMove', x: Math.round(x + width / 2), y: Math.round(y + height / 2) },
    ...['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 })),
  ];
  return [{ type: 'pointer', id: 'mouse', actions }];
}

export function typingActions(text: string): readonly object[] {
  const actions = text.split('').flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })));
  return [{ type: 'key', id: 'keyboard', actions }];
}

/** The text of the first matching element, or '' if there is none. */
export const textAt = (browser: Pick<BrowserDriver, 'evaluate'>, xpath: string): Promise<string> =>
  browser.evaluate(`document.evaluate(${JSON.stringify(xpath)}, document, null, XPathResult.STRING_TYPE).stringValue`);
