/** Saves the slides of a lesson or a scenario as a PDF, with one slide per page. */
import { lessonFromScenario } from '../../../content/lessons/from-scenario.ts';
import { slidesOf } from '../../../content/lessons/slides.ts';
import type { Lesson, LessonRunSource } from '../../../content/lessons/types.ts';
import { actions } from '../../store/index.ts';
import { stillSceneQuery } from '../../store/lessons/slide-queries.ts';
import { saveFile, slugify } from '../image-export/files.ts';
import { SlideView } from '../slide/SlideView.tsx';
import { createPdfDocument } from './pdf-document.ts';
import { paintSlide } from './slide-painter.ts';
import { fileExportText } from './text.ts';
import { type ExportJob, ExportProblem } from './use-export-job.ts';

export type SlidesSource = { readonly lesson: Lesson } | LessonRunSource;

/** Resolves with the file's name. The open run doesn't change. */
export async function saveSlidesPdf(source: SlidesSource, { signal, reportProgress }: ExportJob): Promise<string> {
  const lesson = 'lesson' in source ? source.lesson : await fetchScenarioLesson(source);
  const [runs, pdf] = await Promise.all([actions.fetchLessonRuns(lesson), createPdfDocument(lesson.title)]);
  const slides = slidesOf(lesson);
  for (const [i, slide] of slides.entries()) {
    const scene = runs && (await actions.fetchScene(stillSceneQuery(slide, runs)));
    if (scene === null) throw new ExportProblem(fileExportText.simulationFailed);
    await pdf.addPage(paintSlide(<SlideView {...{ lesson, slide, scene }} />));
    signal.throwIfAborted();
    reportProgress(i + 1, slides.length);
  }
  const name = `${['raftarium', slugify(lesson.title), 'slides'].filter(Boolean).join('-')}.pdf`;
  saveFile(pdf.finish(), name);
  return name;
}

async function fetchScenarioLesson(source: LessonRunSource): Promise<Lesson> {
  const scenario = await actions.fetchPlayedScenario(source);
  if (scenario === null) throw new ExportProblem(fileExportText.simulationFailed);
  const lesson = lessonFromScenario(scenario, scenario.text, scenario.result);
  if (lesson === null) throw new ExportProblem(fileExportText.noSlides);
  return lesson;
}
