/** Goes through a lesson as the page does: the machine says where the run has to stand, and it really can stand there. */
import { startLesson, reduceLesson, type LessonPosition, playbackTargetFor } from '../player.ts';
import type { LessonAnswer, Lesson, LessonQuestion } from '../types.ts';
import { playLessonRuns } from './lesson-runs.ts';

export interface ScriptedReader {
  answer(question: LessonQuestion, servers: number): LessonAnswer;
  /** Which of the options, the `time`th time it is asked, from 0. */
  look(question: LessonQuestion, time: number): number;
}

/** Where the reader stood, one standing after the other. Throws where something is not as it has to be. */
export function playThrough(lesson: Lesson, reader: ScriptedReader): readonly LessonPosition[] {
  const stages = playLessonRuns(lesson);
  const path: LessonPosition[] = [];
  let standing = startLesson(lesson);
  let present = -1;
  let run = '';
  while (standing.phase !== 'ended') {
    path.push(standing);
    if (path.length > 50 * lesson.steps.length) throw new Error(`${where(lesson, standing)}: it does not end.`);
    const stand = playbackTargetFor(lesson, standing);
    const stage = stages.get(stand.run)!;
    const eventsAt = (place: string) => stage.worldAt(place).events;
    const held = stand.limit === null ? Infinity : eventsAt(stand.limit);
    const from = stand.run === run ? present : -1;
    run = stand.run;
    if (stand.from !== null) present = eventsAt(stand.from);
    if (stand.to !== null) {
      const target = eventsAt(stand.to);
      if (stand.mode !== 'jump' && stand.from === null && target < from) {
        throw new Error(`${where(lesson, standing)}: “${stand.to}” lies before where the run stands; it needs a jump.`);
      }
      present = target;
    }
    if (present > held)
      throw new Error(`${where(lesson, standing)}: it stands beyond “${stand.limit}”, which is held.`);
    const next = nextPosition(lesson, standing, reader, stage.servers);
    if (next.phase === standing.phase && next.step === standing.step) {
      throw new Error(`${where(lesson, standing)}: it does not go on.`);
    }
    standing = next;
  }
  return path;
}

const where = ({ id, steps }: Lesson, { step, phase }: LessonPosition) => `${id}/${steps[step]!.id}, ${phase}`;

function nextPosition(
  lesson: Lesson,
  standing: LessonPosition,
  reader: ScriptedReader,
  servers: number,
): LessonPosition {
  const { question } = lesson.steps[standing.step]!;
  const { observed } = standing;
  switch (standing.phase) {
    case 'going':
    case 'watching':
    case 'replaying':
      return reduceLesson(lesson, standing, { kind: 'arrived' });
    case 'doing':
      return reduceLesson(lesson, standing, { kind: 'done' });
    case 'asking':
      return reduceLesson(lesson, standing, { kind: 'lock', answer: reader.answer(question!, servers) });
    case 'observing':
      return reduceLesson(lesson, standing, { kind: 'observe', option: reader.look(question!, observed.length) });
    default:
      return reduceLesson(lesson, standing, { kind: 'continue' });
  }
}
