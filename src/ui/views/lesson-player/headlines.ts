/** The headline text for lessons and presentations. */
import { selectLessonPhase, selectShowsVerdicts } from '../../components/question/lesson-selectors.ts';
import { TOUR_ID } from '../../../content/lessons/next-lesson.ts';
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
 * The headline next to the lesson panel. While an answer's outcome plays, it reports the status without the supporting
 * sentence, unless the status is a violation that has not been explained yet.
 */
export function lessonHeadline(state: State): HeadlineText {
  const status = runStatusHeadline(state);
  // The supporting sentence uses terms that the tour has not introduced.
  if (state.lesson?.lesson.id === TOUR_ID) return { ...status, detail: '' };
  if (selectShowsVerdicts(state)) return status;
  const phase = selectLessonPhase(state);
  if ((phase === 'watching' || phase === 'replaying') && !status.isViolation) return { ...status, detail: '' };
  const { hiddenStatus } = lessonPlayerText;
  const text = phase === 'asking' || phase === 'observing' ? hiddenStatus[phase] : hiddenStatus.playing;
  return { term: latestTerm(state), text, detail: hiddenStatus.reason, isViolation: false };
}

const latestTerm = ({ servers }: State): number =>
  Math.max(0, ...servers.slice(1).map(({ currentTerm }) => currentTerm));
