/** Follows the plan that `src/dev/build/download-plan.ts` writes into index.html. */
import { preloadFile } from '../../kit/downloads/import-chunk.ts';

type DownloadStep = readonly [hashPattern: string, owner: 'page' | 'worker', ...files: string[]];

/** A file that fails here is requested again, and reported, by the code that needs it. */
export function startPlannedDownloads(): void {
  // The development server and the single file have no plan.
  const plan = JSON.parse(document.getElementById('download-plan')?.textContent ?? '[]') as DownloadStep[];
  const steps = plan.filter(([hashPattern]) => new RegExp(hashPattern).test(window.location.hash)).values();
  async function downloadInOrder(): Promise<void> {
    for (const [, owner, ...files] of steps) {
      const download = owner === 'page' ? preloadFile : fillHttpCache;
      await Promise.allSettled(files.map((file) => download(new URL(`assets/${file}`, document.baseURI).href)));
    }
  }
  void downloadInOrder();
  // A second step keeps the network busy.
  void downloadInOrder();
  // A link has more steps, and two of them often end together.
  if (window.location.hash) void downloadInOrder();
}

const fillHttpCache = async (url: string): Promise<unknown> => (await fetch(url)).blob();
