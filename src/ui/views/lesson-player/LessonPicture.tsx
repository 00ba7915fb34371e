import { useMemo } from 'react';
import type { Slide } from '../../../content/lessons/slides.ts';
import { InteractivePicture } from '../../components/picture/InteractivePicture.tsx';
import { selectShowsVerdicts } from '../../components/question/lesson-selectors.ts';
import { useStore } from '../../store/index.ts';
import { liveSceneQuery } from '../../store/lessons/slide-queries.ts';

/** The picture of a slide of the open lesson. It follows the run. */
export function LessonPicture({ slide }: { readonly slide: Slide }) {
  const runs = useStore((state) => state.lesson?.runs);
  const query = useMemo(() => runs && liveSceneQuery(slide, runs), [slide, runs]);
  const showsVerdicts = useStore(selectShowsVerdicts);
  return query && <InteractivePicture query={query} hidesVerdicts={!showsVerdicts} />;
}
