import { findOnPath, installDebianPackages } from '../../src/dev/browser/system-programs.mjs';

/** The few browser operations that the smoke test needs. Elements are found by XPath, which both drivers support. */
export interface BrowserDriver {
  open(url: string): Promise<void>;
  click(xpath: string): Promise<void>;
  /** The text of the first matching element, or '' if there is none. */
  text(xpath: string): Promise<string>;
  close(): Promise<void>;
}

export const WINDOW_SIZE = { width: 1440, height: 900 };

/** A JavaScript expression for `BrowserDriver.text`. */
export const textExpression = (xpath: string): string =>
  `document.evaluate(${JSON.stringify(xpath)}, document, null, XPathResult.STRING_TYPE).stringValue`;

/**
 * Returns the path of the first of these programs that is installed. If none is, it first tries to install the Debian
 * package.
 */
export function findOrInstall(names: readonly string[], debianPackage: string): string | undefined {
  if (findOnPath(names).length === 0) installDebianPackages([debianPackage], { recommended: false });
  return findOnPath(names)[0];
}
