/** Opens a story in the reader. This module loads on demand. */
import { splitSlideLink } from '../../../formats/link/slide-link.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import type { LessonOpenMode, LessonPlayer } from './lesson-player.ts';
import type { LessonState, OpenReader } from './state.ts';
import { lessonText } from './text.ts';

export interface StoryRequest extends Pick<OpenReader, 'source'> {
  /** The story's link, which may name a slide. */
  readonly hash: string;
  readonly openMode: LessonOpenMode;
}

interface Dependencies {
  readonly store: SliceStore<ViewState & LessonState>;
  readonly runs: Pick<Runs, 'load' | 'switchTo'>;
  readonly lessons: LessonPlayer;
}

/** Resolves with '', or with an error message. */
export async function openInReader(
  { store: { getState, setState }, runs, lessons }: Dependencies,
  { source, hash: link, openMode }: StoryRequest,
): Promise<string> {
  const { storyLink: hash, slide = 1 } = splitSlideLink(link);
  const { lesson: openLesson, page } = getState();
  if (openLesson?.reader?.hash === hash && page === 'run') {
    lessons.actions.goToLessonStep(slide - 1);
    return '';
  }
  const { scenario } = source;
  const reader = {
    hash,
    source,
    exitPage: page === 'run' || openMode !== 'pushHistoryEntry' ? 'learn' : page,
  } as const;
  const origin = { isFromScenario: true, sourceScenario: scenario, sourceRun: source, reader };
  // A link has no file to make slides from, so the worker writes one from the open run.
  const needsOpenRun = scenario.text === '' && openMode !== 'pushHistoryEntry';
  try {
    if (needsOpenRun) {
      setState({ isOpeningStory: true });
      const problem = await (openMode === 'initialLoad'
        ? runs.load(source, false)
        : runs.switchTo(source, { playing: false, addHistoryEntry: false }));
      if (problem !== '') return lessonText.cannotOpen(problem);
    }
    const lesson = await (scenario.text ? lessons.loadFileAsLesson(scenario) : lessons.actions.fetchToldStory());
    if (lesson === null) return lessonText.simulationStopped;
    return await lessons.start(lesson, slide - 1, origin, needsOpenRun ? 'initialLoad' : openMode);
  } finally {
    setState({ isOpeningStory: false });
  }
}
