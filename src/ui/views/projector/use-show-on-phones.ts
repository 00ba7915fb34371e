import { useMemo } from 'react';
import type { Slide } from '../../../content/lessons/slides.ts';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import { choicesOf } from '../../components/slide/footer-content.ts';
import type { OpenLesson } from '../../store/index.ts';
import { askedQuestionOf, pollActions, selectRoom, usePolls } from '../../store/instructor-polls.ts';
import { encodeSlide } from '../../store/poll/slide/encoding.ts';

/** Returns a function that sends a slide of this lesson to the phones, or undefined without a live poll. */
export function useShowOnPhones({
  lesson,
  position,
  runs,
}: OpenLesson): ((slide: Slide, scene: Scene) => void) | undefined {
  const secret = usePolls((state) => selectRoom(state)?.secret);
  return useMemo(() => {
    if (secret === undefined) return undefined;
    return (slide, scene) =>
      void pollActions.showOnPhones({
        encoded: encodeSlide(slide, choicesOf(slide, scene.servers.length), scene),
        asked: askedQuestionOf({ lesson, position, runs }, scene.servers.length),
        isRevealed: slide.kind === 'answer',
      });
  }, [secret, lesson, position, runs]);
}
