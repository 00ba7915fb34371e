import { paintSlides } from '../../components/file-export/slide-pages.tsx';
import { fileExportText } from '../../components/file-export/text.ts';
import { type ExportJob, ExportProblem } from '../../components/file-export/use-export-job.ts';
import { exportFileName, rasterize, saveFile } from '../../components/image-export/files.ts';
import { textWidth } from '../../geometry/text-width.ts';
import { actions, useStore } from '../../store/index.ts';
import { createGifWriter } from './gif-writer.ts';

/** GIF pixels per unit of a frame's SVG. The smallest text is then 16 pixels high. */
const PIXEL_DENSITY = 0.75;

/** A slide stays for about as long as it takes to read it, at four words a second. */
const SLIDE_MS = { min: 2500, max: 20_000, perEm: 75 };

/** Resolves with the file's name. */
export async function saveSlidesAnimation(job: ExportJob): Promise<string> {
  const lesson = await actions.fetchToldStory();
  if (lesson === null) throw new ExportProblem(fileExportText.noSlides);
  const gif = createGifWriter();
  for await (const page of paintSlides([lesson], job)) {
    const context = await rasterize(page, PIXEL_DENSITY);
    const duration = Math.max(SLIDE_MS.min, Math.min(SLIDE_MS.max, textWidth(page.textContent, SLIDE_MS.perEm)));
    gif.addFrame(context.getImageData(0, 0, context.canvas.width, context.canvas.height), duration);
  }
  const name = exportFileName(useStore.getState(), 'gif', 'slides');
  saveFile(gif.finish(), name);
  return name;
}
