// The stages in which the site is built. `builders.ts` has their code.

/** @typedef {'app' | 'firstSlides' | 'pages' | 'articles' | 'commandLine' | 'offlineCopy' | 'download'} StageName */

/**
 * @typedef {object} StageResult
 * @property {ReadonlyMap<string, Buffer>} files what the stage adds to the site or replaces in it, by path
 * @property {ReadonlyMap<string, Buffer>} [packageCode] what it adds only to the npm package
 */

/**
 * Stages start in this order, as cores become free. The first slides take longest, so they start early.
 * @type {Readonly<Record<StageName, { label: string, needs: readonly StageName[] }>>}
 */
export const STAGES = {
  app: { label: 'the app', needs: [] },
  firstSlides: { label: 'the first slides', needs: ['app'] },
  pages: { label: 'the essay and the poll page', needs: ['app'] },
  articles: { label: 'the articles', needs: ['app'] },
  commandLine: { label: 'the command line', needs: ['app'] },
  offlineCopy: { label: 'the offline copy', needs: ['app', 'firstSlides', 'pages', 'articles'] },
  download: {
    label: 'the package’s download',
    needs: ['app', 'firstSlides', 'pages', 'articles', 'commandLine', 'offlineCopy'],
  },
};

export const ALL_STAGES = /** @type {readonly StageName[]} */ (Object.keys(STAGES));

/**
 * @param {readonly StageResult[]} results in the order of `STAGES`
 * @returns {Map<string, Buffer>}
 */
export const siteOf = (results) => new Map(results.flatMap(({ files }) => [...files]));

/**
 * Returns the contents of the package's `package/dist` folder.
 * @param {readonly StageResult[]} results of the stages that `download` needs
 * @returns {Map<string, Buffer>}
 */
export const packageOf = (results) =>
  new Map([
    ...results.flatMap(({ packageCode = [] }) => [...packageCode]),
    ...[...siteOf(results)].map(([path, content]) => /** @type {const} */ ([`page/${path}`, content])),
  ]);
