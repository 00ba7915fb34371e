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
  const { lesson, branch, branches, manual, end, clock } = state;
  return headlineOf({
    ...state,
    manual: manual && lesson === null && end.now <= clock,
    choices: undefined,
    // The time from the current state to the end of the recording. 0 omits the note about it.
    behind: 0,
    branch: branches.length > 1 ? { number: branch, of: branches.length, name: '' } : undefined,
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
  // `support` is the headline's second line, and `broken` marks a safety violation.
  return { term, text: title, support: lessonPlayerText.count(step + 1, steps.length), broken: false };
}
