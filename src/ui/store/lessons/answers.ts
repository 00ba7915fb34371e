/** Answers before they are locked in, one reader's or a whole class's. */
import { isCompleteAnswer, normalizeLogAnswer } from '../../../content/lessons/grading.ts';
import type { LessonEvent } from '../../../content/lessons/player.ts';
import { pollChoicesFor, chosenText } from '../../../content/lessons/poll-choices.ts';
import type { LessonAnswer, AnswerPrompt } from '../../../content/lessons/types.ts';
import type { SliceStore } from '../slice.ts';
import type { ProgressTracker } from './progress.ts';
import type { LessonState, OpenLesson } from './state.ts';

export interface AnswerActions {
  /** Not yet locked in. */
  draftAnswer(answer: LessonAnswer | null): void;
  submitAnswer(): void;
  /** Of an option of the question, from 0 on. */
  setHandCount(option: number, count: number): void;
  /** Locks the count in and lets the run go on. */
  revealAnswer(): void;
}

/** No room holds more people. */
const MOST_HANDS = 999;

export function createAnswerActions(
  { getState, setState }: SliceStore<LessonState>,
  progress: ProgressTracker,
  tell: (happening: LessonEvent) => void,
): AnswerActions {
  const asking = (): OpenLesson | null => {
    const { lesson } = getState();
    return lesson?.position.phase === 'asking' ? lesson : null;
  };

  return {
    draftAnswer(draft) {
      const open = asking();
      if (open !== null) setState({ lesson: { ...open, draft } });
    },
    submitAnswer() {
      const open = asking();
      const step = open?.lesson.steps[open.position.step];
      if (!open || !step?.question || !isCompleteAnswer(step.question.prompt, open.draft)) return;
      const answer = open.draft;
      tell({ kind: 'lock', answer });
      const verdict = getState().lesson?.grade;
      if (open.fromScenario || !verdict) return;
      progress.recordAnswer({
        question: `${open.lesson.id}/${step.id}`,
        right: verdict.right,
        given: answerText(step.question.prompt, answer),
        misconception: verdict.wrong?.misconception ?? '',
      });
    },
    setHandCount(option, count) {
      const open = asking();
      if (open?.handCounts[option] === undefined || !Number.isFinite(count)) return;
      const counted = Math.min(MOST_HANDS, Math.max(0, Math.round(count)));
      setState({
        lesson: { ...open, handCounts: open.handCounts.map((before, i) => (i === option ? counted : before)) },
      });
    },
    revealAnswer() {
      const open = asking();
      if (open !== null) tell({ kind: 'lock', answer: { kind: 'hands', hands: open.handCounts } });
    },
  };
}

/** As words, as it is kept: "S3", "1 1 4", the option's text. */
function answerText(prompt: AnswerPrompt, answer: LessonAnswer): string {
  switch (answer.kind) {
    case 'choice':
      return chosenText(prompt, answer.option);
    case 'server':
      return [...answer.servers]
        .sort((a, b) => a - b)
        .map((server) => `S${server}`)
        .join(', ');
    case 'message': {
      const { type, from, to } = answer.message;
      return `${type}, ${end(from)} to ${end(to)}`;
    }
    case 'entry':
      return `S${answer.server}, index ${answer.index}`;
    case 'log':
      return normalizeLogAnswer(answer.log);
    case 'number':
      return prompt.kind === 'number' ? `${answer.number} ${prompt.unit}`.trim() : String(answer.number);
    case 'hands':
      return answer.hands.join(', ');
  }
}

const end = (id: number): string => (id === 0 ? 'client' : `S${id}`);

/** As many counts as there is to choose from; else right and wrong. */
export const createEmptyHandCounts = (prompt: AnswerPrompt | undefined, servers: number): readonly number[] =>
  Array.from({ length: prompt === undefined ? 0 : pollChoicesFor(prompt, servers).length || 2 }, () => 0);
