/** Steps through a lesson as the page does, and checks that the run can reach every playback target. */
import { startLesson, reduceLesson, type LessonPosition, playbackTargetFor } from '../player.ts';
import type { LessonAnswer, Lesson, LessonQuestion } from '../types.ts';
import { playLessonRuns } from './lesson-runs.ts';

export interface ScriptedReader {
  answer(question: LessonQuestion, clusterSize: number): LessonAnswer;
  /** Returns the option to choose for the observation question. `attempt` counts from 0. */
  observe(question: LessonQuestion, attempt: number): number;
}

/**
 * Returns every position that the student passes through. Throws if the lesson gets stuck or a playback target is
 * invalid.
 */
export function playThrough(lesson: Lesson, reader: ScriptedReader): readonly LessonPosition[] {
  const runs = playLessonRuns(lesson);
  const path: LessonPosition[] = [];
  let position = startLesson(lesson);
  let currentEvent = -1;
  let runName = '';
  while (position.phase !== 'ended') {
    path.push(position);
    if (path.length > 50 * lesson.steps.length)
      throw new Error(`${describePosition(lesson, position)}: the lesson does not end.`);
    const target = playbackTargetFor(lesson, position);
    const lessonRun = runs.get(target.run)!;
    const eventsAt = (marker: string) => lessonRun.worldAt(marker).events;
    const limit = target.limit === null ? Infinity : eventsAt(target.limit);
    const previousEvent = target.run === runName ? currentEvent : -1;
    runName = target.run;
    if (target.from !== null) currentEvent = eventsAt(target.from);
    if (target.to !== null) {
      const targetEvent = eventsAt(target.to);
      if (target.mode !== 'jump' && target.from === null && targetEvent < previousEvent) {
        throw new Error(
          `${describePosition(lesson, position)}: “${target.to}” is before the current event, so the step needs a jump.`,
        );
      }
      currentEvent = targetEvent;
    }
    if (currentEvent > limit)
      throw new Error(`${describePosition(lesson, position)}: the run is past the playback limit “${target.limit}”.`);
    const next = nextPosition(lesson, position, reader, lessonRun.servers);
    if (next.phase === position.phase && next.step === position.step) {
      throw new Error(`${describePosition(lesson, position)}: the lesson does not advance.`);
    }
    position = next;
  }
  return path;
}

const describePosition = ({ id, steps }: Lesson, { step, phase }: LessonPosition) =>
  `${id}/${steps[step]!.id}, ${phase}`;

function nextPosition(
  lesson: Lesson,
  position: LessonPosition,
  reader: ScriptedReader,
  clusterSize: number,
): LessonPosition {
  const { question } = lesson.steps[position.step]!;
  const { observed } = position;
  switch (position.phase) {
    case 'going':
    case 'watching':
    case 'replaying':
      return reduceLesson(lesson, position, { kind: 'arrived' });
    case 'doing':
      return reduceLesson(lesson, position, { kind: 'done' });
    case 'asking':
      // `lock` submits the answer.
      return reduceLesson(lesson, position, { kind: 'lock', answer: reader.answer(question!, clusterSize) });
    case 'observing':
      return reduceLesson(lesson, position, { kind: 'observe', option: reader.observe(question!, observed.length) });
    default:
      return reduceLesson(lesson, position, { kind: 'continue' });
  }
}
