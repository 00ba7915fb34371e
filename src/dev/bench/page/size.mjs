// Measures the first download: the compressed size of all files that are requested before the cluster appears.
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { repositoryRoot } from '../../setup/install.mjs';
import { measureApp } from '../harness/browser-runner.mjs';

export const title = 'First download, compressed size';

export async function measure() {
  /** @type {string[]} */
  const files = await measureApp('first download', { width: 1440, height: 900 }, async (page, url) => {
    await page.addInitScript(recordFirstRender);
    await page.goto(url);
    await page.getByRole('button', { name: /^S5, / }).waitFor();
    return page.evaluate('filesBeforeFirstRender()');
  });
  const sizes = { code: 0, fonts: 0 };
  for (const file of files) {
    const bytes = readFileSync(`${repositoryRoot}/dist/${file}`);
    if (file.endsWith('.woff2')) sizes.fonts += bytes.length;
    else if (/\.(js|css)$/.test(file)) sizes.code += gzipSync(bytes, { level: 9 }).length;
  }
  const kilobytes = (/** @type {number} */ bytes) => `${(bytes / 1000).toFixed(1)} kB`;
  return [
    {
      metric: 'JavaScript, worker and CSS (gzip)',
      value: kilobytes(sizes.code),
      target: '<= 300 kB',
      isTargetMet: sizes.code <= 300_000,
    },
    { metric: 'fonts', value: kilobytes(sizes.fonts), target: '<= 60 kB', isTargetMet: sizes.fonts <= 60_000 },
  ];
}

/**
 * An init script that records when the servers appear, and defines a function that lists the files requested by then.
 */
function recordFirstRender() {
  let renderedAt = Infinity;
  const observer = new MutationObserver(() => {
    if (!document.querySelector('[aria-label^="S5, "]')) return;
    renderedAt = performance.now();
    observer.disconnect();
  });
  observer.observe(document, { childList: true, subtree: true });
  Object.assign(window, {
    filesBeforeFirstRender: () =>
      performance
        .getEntriesByType('resource')
        .filter(({ startTime }) => startTime <= renderedAt)
        .map(({ name }) => new URL(name).pathname.slice(1)),
  });
}
