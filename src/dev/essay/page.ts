/** Renders "Invent Raft" as an HTML document. `plugin.ts` bundles and runs this file during the build. */
import { ESSAY_TEXT } from '../../content/essay/ending.ts';
import { ESSAY_PATH } from '../../content/essay/path.ts';
import '../../design/tokens.css';
import { EARLY_SCRIPT } from '../../ui/app/essay/early-script.ts';
import '../../ui/kit/base.css';
import { type DocumentOptions, renderDocument } from '../articles/document.ts';
import '../articles/print.css';
import { hashSource } from '../build/content-security-policy.ts';
import { ESSAY_PREVIEW_IMAGE } from '../build/link-preview.ts';
import { renderEssay } from './markup.tsx';
import './essay.css';

/** Only tests read `data-draws`, and the lists have a description of their own. */
const withoutUnusedAttributes = (markup: string): string =>
  markup.replaceAll(/ data-draws="[^"]*"|<rect role="img" aria-label="Logs[^>]*><\/rect>/g, '');

/** A message's route is nearly straight, and all of its points would be a fifth of the page. */
const withFewerPoints = (markup: string): string =>
  markup.replaceAll(/(?:[\d.]+,[\d.]+L){12,}/g, (points) =>
    points
      .split(/(?<=L)/)
      .filter((_, i) => i % 8 === 0)
      .join(''),
  );

export async function render(options: DocumentOptions): Promise<string> {
  const font = /url\(([^)]*english[^)]*)\)/.exec(options.styles)?.[1];
  return renderDocument(
    {
      path: ESSAY_PATH,
      title: ESSAY_TEXT.title,
      description: ESSAY_TEXT.description,
      image: ESSAY_PREVIEW_IMAGE,
      policy: `script-src 'self' ${hashSource(EARLY_SCRIPT)}; worker-src 'self'; `,
      head: `<link rel="preload" as="font" type="font/woff2" crossorigin href="${font}"><script>${EARLY_SCRIPT}</script>`,
      body: withFewerPoints(withoutUnusedAttributes(await renderEssay())),
    },
    options,
  );
}
