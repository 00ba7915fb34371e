import { type ReactNode, useEffect, useMemo } from 'react';
import { playbackTargetFor } from '../../../content/lessons/player.ts';
import { type Slide, slideAt } from '../../../content/lessons/slides.ts';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import { SelectableTargets } from '../../components/picture/InteractivePicture.tsx';
import { currentLessonStep } from '../../components/question/lesson-selectors.ts';
import type { SlidePoll } from '../../components/slide/PollBody.tsx';
import type { OptionControls } from '../../components/slide/SlideOptions.tsx';
import { SlideView } from '../../components/slide/SlideView.tsx';
import { useScene } from '../../hooks/use-scene.ts';
import type { ElementSize } from '../../hooks/use-size.ts';
import { type OpenLesson, useStore } from '../../store/index.ts';
import { liveSceneQuery } from '../../store/lessons/slide-queries.ts';

interface Props {
  readonly openLesson: OpenLesson;
  /** The slide's size before `ScaledSlide` scales it to the screen. */
  readonly size: ElementSize;
  readonly controls: ReactNode;
  readonly status?: ReactNode;
  readonly poll?: SlidePoll | undefined;
  readonly optionControls?: OptionControls | undefined;
  /** Called with the slide and its picture's data (`scene`), once the run has reached the point that the slide shows. */
  readonly onShown?: ((slide: Slide, scene: Scene) => void) | undefined;
  /** The controls for a step's task, which asks the user to change the run. Without them, the task is left out. */
  readonly taskControls?: ReactNode;
}

/** A slide's `focus` says what its picture shows. This keeps one view, to make room for a task's controls. */
const withOneView = (slide: Slide): Slide => ({
  ...slide,
  focus: { ...slide.focus, views: slide.focus.views.slice(0, 1) },
});

/** The current slide of the open lesson. Its picture follows the run. */
export function LessonSlide({ openLesson, taskControls, onShown, ...slideProps }: Props) {
  const { lesson, position, runs } = openLesson;
  const { step, phase } = position;
  const slide = slideAt(lesson, position);
  // While the run plays a question's outcome, the question's text stays, but the picture is that of the answer slide.
  const pictureSlide = phase === 'playingOutcome' ? slideAt(lesson, { step, phase: 'explaining' }) : slide;
  const isMoving = phase === 'movingToStep';
  const isJumping = isMoving && playbackTargetFor(lesson, position).mode === 'jump';
  const task = taskControls ? currentLessonStep(openLesson).task : undefined;
  // While the run seeks to the new step, the old picture stays, because the new one would show the wrong moment.
  const query = useMemo(
    () => (isJumping ? null : liveSceneQuery(task ? withOneView(pictureSlide) : pictureSlide, runs)),
    [isJumping, task, pictureSlide, runs],
  );
  const { scene, isOutdated } = useScene(query);
  const isTaskDone = useStore((state) => state.isConditionMet) && phase === 'reading';
  const completeScene = isMoving || isOutdated || phase === 'playingOutcome' ? null : scene;
  useEffect(() => {
    if (completeScene !== null) onShown?.(slide, completeScene);
  }, [onShown, slide, completeScene]);
  return (
    <SelectableTargets isEnabled={task !== undefined}>
      <SlideView
        {...{ lesson, scene, ...slideProps }}
        slide={isTaskDone && task?.because ? { ...slide, caption: task.because } : slide}
        instruction={task && !isTaskDone ? task.instruction : ''}
        isPlayingTowardSlide={isMoving && !isJumping}
        isSceneOutdated={phase === 'playingOutcome' || (isOutdated && task === undefined)}
        sidePanel={task && taskControls}
      />
    </SelectableTargets>
  );
}
