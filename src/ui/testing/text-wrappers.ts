/**
 * The project's JSX runtime wraps text in `<text-run>` and names such as S3 in `<var>`, for browsers that translate the
 * page. These helpers let tests ignore those elements.
 */
import type { MatcherFunction } from '@testing-library/react';

export const TEXT_WRAPPERS = 'text-run, var';

/** For `getByText`, which by default finds no text that contains a name, such as "Viewing as S3". */
export const wholeText =
  (expected: string | RegExp): MatcherFunction =>
  (_, element) => {
    if (element === null || element.matches(TEXT_WRAPPERS)) return false;
    const ownNodes = [...element.childNodes].filter(
      (node) => !(node instanceof Element) || node.matches(TEXT_WRAPPERS),
    );
    const text = ownNodes.map(({ textContent }) => textContent).join('');
    return typeof expected === 'string' ? text === expected : expected.test(text);
  };

export const withoutTextWrappers = (markup: string): string => markup.replaceAll(/<\/?(text-run|var)\b[^>]*>/g, '');
