import { type ReactNode, useMemo } from 'react';
import { playbackTargetFor } from '../../../content/lessons/player.ts';
import { slideAt } from '../../../content/lessons/slides.ts';
import { currentLessonStep } from '../../components/question/lesson-selectors.ts';
import type { SlidePoll } from '../../components/slide/SlideOptions.tsx';
import { SlideView } from '../../components/slide/SlideView.tsx';
import { useScene } from '../../hooks/use-scene.ts';
import type { ElementSize } from '../../hooks/use-size.ts';
import { type OpenLesson, useStore } from '../../store/index.ts';
import { liveSceneQuery } from '../../store/lessons/slide-queries.ts';

interface Props {
  readonly openLesson: OpenLesson;
  /** In slide units, from `ScaledSlide`. */
  readonly size: ElementSize;
  readonly controls: ReactNode;
  readonly status?: ReactNode;
  readonly poll?: SlidePoll | undefined;
  /** The live views, which replace the picture of a step that has a task. Without them, the task is left out. */
  readonly taskViews?: ReactNode;
}

/** The current slide of the open lesson. Its picture follows the run. */
export function LessonSlide({ openLesson, taskViews, ...slideProps }: Props) {
  const { lesson, position, runs } = openLesson;
  const { step, phase } = position;
  const slide = slideAt(lesson, position);
  // The question stays on the screen while its outcome plays, but the picture already shows what the answer needs.
  const pictureSlide = phase === 'watching' ? slideAt(lesson, { step, phase: 'explaining' }) : slide;
  const isMoving = phase === 'movingToStep';
  const isJumping = isMoving && playbackTargetFor(lesson, position).mode === 'jump';
  // During a jump, the old picture stays, because the run is not at a moment that belongs to the new focus.
  const query = useMemo(() => (isJumping ? null : liveSceneQuery(pictureSlide, runs)), [isJumping, pictureSlide, runs]);
  const { scene, isOutdated } = useScene(query);
  const task = taskViews ? currentLessonStep(openLesson).task : undefined;
  const isTaskDone = useStore((state) => state.isConditionMet) && phase === 'reading';
  return (
    <SlideView
      {...{ lesson, scene, ...slideProps }}
      slide={isTaskDone && task?.because ? { ...slide, caption: task.because } : slide}
      instruction={task && !isTaskDone ? task.instruction : ''}
      isApproaching={isMoving && !isJumping}
      isBusy={phase === 'watching' || (isOutdated && task === undefined)}
    >
      {task && taskViews}
    </SlideView>
  );
}
