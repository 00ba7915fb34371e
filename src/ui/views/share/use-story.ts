/** The slides that Share previews. */
import { useCallback } from 'react';
import type { Lesson } from '../../../content/lessons/types.ts';
import type { ScenePanel } from '../../components/scene-sheet/content.ts';
import { useAsyncResult } from '../../components/page/use-async-result.ts';
import { usePauseAndMomentKey } from '../../hooks/use-share-link.ts';
import { actions, useStore } from '../../store/index.ts';
import { runTitle } from '../../../narration/state/run-title.ts';

export interface SlideStory {
  /** Null if nothing has happened yet. The only panel then shows the current moment. */
  readonly lesson: Lesson | null;
  readonly title: string;
  readonly panels: readonly ScenePanel[];
}

const loadPanels = () => import('../../components/scene-sheet/panels.ts');

async function fetchStory(): Promise<SlideStory> {
  const state = useStore.getState();
  const [lesson, { fetchStoryPanels, fetchMomentPanels }] = await Promise.all([actions.fetchToldStory(), loadPanels()]);
  const panels = await (lesson
    ? fetchStoryPanels(lesson, state.lesson?.isFromScenario ?? true)
    : fetchMomentPanels(state));
  return { lesson, title: lesson?.title ?? runTitle(state), panels };
}

/** Undefined while it loads, and null if that failed. */
export function useStory(): SlideStory | null | undefined {
  const momentKey = usePauseAndMomentKey();
  const [story] = useAsyncResult(useCallback(async () => (momentKey === '' ? undefined : fetchStory()), [momentKey]));
  return story;
}
