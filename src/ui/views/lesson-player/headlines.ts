/** The headline text for lessons and presentations. */
import { selectShowsVerdicts } from '../../components/question/lesson-selectors.ts';
import { headlineOf } from '../../../narration/index.ts';
import type { State } from '../../store/index.ts';
import { lessonPlayerText } from './text.ts';

type HeadlineText = State['headline'];

/**
 * Describes only the state of the cluster. Notes about the manual clock and the recording are omitted, because an
 * audience doesn't need them.
 */
export function runStatusHeadline(state: State): HeadlineText {
  const { lesson, branch, branches, isManualClock, recordedEnd, clock } = state;
  return headlineOf({
    ...state,
    isManualClock: isManualClock && lesson === null && recordedEnd.now <= clock,
    choiceCount: undefined,
    // 0 omits the note about how far the recording continues.
    timeBeforeEnd: 0,
    branch: branches.length > 1 ? { number: branch, branchCount: branches.length, name: '' } : undefined,
  });
}

/**
 * Like `runStatusHeadline`, but shows only the lesson's title and step until a question is explained, because the
 * status could reveal the answer.
 */
export function spoilerFreeHeadline(state: State): HeadlineText {
  const { lesson } = state;
  if (lesson === null || selectShowsVerdicts(state)) return runStatusHeadline(state);
  const { steps, title } = lesson.lesson;
  const { step } = lesson.position;
  const term = Math.max(0, ...state.servers.slice(1).map(({ currentTerm }) => currentTerm));
  return { term, text: title, detail: lessonPlayerText.stepCounter(step + 1, steps.length), isViolation: false };
}
