import { useEffect, useMemo } from 'react';
import type { Slide } from '../../../content/lessons/slides.ts';
import { InteractivePicture } from '../../components/picture/InteractivePicture.tsx';
import { selectShowsVerdicts } from '../../components/question/lesson-selectors.ts';
import { useScene } from '../../hooks/use-scene.ts';
import { useStore } from '../../store/index.ts';
import { liveSceneQuery } from '../../store/lessons/slide-queries.ts';

interface Props {
  readonly slide: Slide;
  /** Reports the terms that decide the picture's term colors, so that the text next to it can use the same colors. */
  readonly onLastingTerms: (terms: readonly number[]) => void;
}

/** The picture of a slide of the open lesson. It follows the run. */
export function LessonPicture({ slide, onLastingTerms }: Props) {
  const runs = useStore((state) => state.lesson?.runs);
  const fetchedScene = useScene(useMemo(() => (runs ? liveSceneQuery(slide, runs) : null), [slide, runs]));
  const settledScene = fetchedScene.isOutdated ? null : fetchedScene.scene;
  useEffect(() => {
    if (settledScene !== null) onLastingTerms(settledScene.lastingTerms);
  }, [settledScene, onLastingTerms]);
  return <InteractivePicture {...fetchedScene} hidesVerdicts={!useStore(selectShowsVerdicts)} />;
}
