/** Renders each lesson as an article, with an index and a sitemap. */
import type { Plugin } from 'vite';
import { ARTICLES_FOLDER } from '#content/lessons/article-path.ts';
import { bundleForNode, callRenderInThread } from './import-bundled.ts';
import { knownSiteUrl } from './link-preview.ts';

/**
 * Calls the `render` function of a file. That takes seconds, so it has a thread of its own. `root` leads
 * from the rendered pages to the site's root.
 */
export async function renderInThread<Result>(file: string, root: string, onlyPath?: string): Promise<Result> {
  const { moduleUrl, css } = await bundleForNode(file, []);
  // The app's build has the same fonts under the same names.
  const options = { styles: css.replaceAll('url(/assets/', `url(${root}assets/`), siteUrl: knownSiteUrl(), onlyPath };
  return callRenderInThread(moduleUrl, options);
}

export const renderArticles = (onlyPath?: string): Promise<Map<string, string>> =>
  renderInThread('src/pages/articles/pages.tsx', '../', onlyPath);

export const articlesInDevelopment: Plugin = {
  name: 'articles',
  configureServer({ middlewares }) {
    middlewares.use(`/${ARTICLES_FOLDER}/`, ({ url = '' }, response, next) => {
      const path = `${ARTICLES_FOLDER}/${url.replace(/^\/|\?.*/g, '') || 'index.html'}`;
      void renderArticles(path).then((pages) => {
        if (pages.has(path)) response.writeHead(200, { 'content-type': 'text/html' }).end(pages.get(path));
        else next();
      }, next);
    });
  },
};
