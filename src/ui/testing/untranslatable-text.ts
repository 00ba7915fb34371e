/**
 * Describes each text in the page that a browser's translation would break. Translation replaces text nodes, which React
 * then can't update, so the project's JSX runtime wraps text in `<text-run>` elements and names in `<var>` elements. The
 * usual cause of a problem is a component that returns a bare string. Browser tests run this function in the page, so it
 * can't use anything outside itself.
 */
export function findUntranslatableText(): string[] {
  const problems: string[] = [];
  const textNodes = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = textNodes.nextNode(); node; node = textNodes.nextNode()) {
    const parent = node.parentElement!;
    const isUpdatedByReact = Object.keys(node).some((key) => key.startsWith('__reactFiber'));
    const isInProtectiveWrapper = parent.localName === 'text-run' || parent.localName === 'var';
    if (isUpdatedByReact && !isInProtectiveWrapper)
      problems.push(`"${node.textContent}" needs an element of its own in <${parent.localName}>`);
  }
  for (const textRun of document.querySelectorAll('text text-run, option text-run'))
    problems.push(
      `"${textRun.textContent}" is in a fragment, which becomes HTML, in <${textRun.parentElement!.localName}>`,
    );
  for (const option of document.querySelectorAll('option:not([value])'))
    problems.push(`The option "${option.textContent}" needs a value, because its text can change`);
  return problems;
}
