/** The headline while a lesson is open or a class looks on. */
import { selectShowsVerdicts } from '../../components/question/lesson-selectors.ts';
import { headlineOf } from '../../../narration/index.ts';
import type { State } from '../../store/index.ts';
import { lessonPlayerText } from './text.ts';

type HeadlineText = State['headline'];

/** How the run stands, and nothing of the tool: whose move it is and how far it is known already is for whoever plays. */
export function runStatusHeadline(state: State): HeadlineText {
  const { lesson, branch, branches, manual, end, clock } = state;
  return headlineOf({
    ...state,
    manual: manual && lesson === null && end.now <= clock,
    choices: undefined,
    behind: 0,
    branch: branches.length > 1 ? { number: branch, of: branches.length, name: '' } : undefined,
  });
}

/** As `runStatusHeadline`; until a question is explained where in the lesson one is, for all else may be its answer. */
export function spoilerFreeHeadline(state: State): HeadlineText {
  const { lesson } = state;
  if (lesson === null || selectShowsVerdicts(state)) return runStatusHeadline(state);
  const { steps, title } = lesson.lesson;
  const { step } = lesson.position;
  const term = Math.max(0, ...state.servers.slice(1).map(({ currentTerm }) => currentTerm));
  return { term, text: title, support: lessonPlayerText.count(step + 1, steps.length), broken: false };
}
