import { type Headline, headlineOf } from '../../../narration/state/headline.ts';
import { formatClock } from '../../../narration/index.ts';
import { projectorText } from './text.ts';
import type { State } from '../../store/index.ts';

/** The cluster's status, without the Playground's notes about branches and the recording. */
export const selectLiveHeadline = (state: State): Headline =>
  headlineOf({ ...state, timeBeforeEnd: 0, branch: undefined });

/** Says that the run is paused in its past, which can look just like its present. Otherwise, returns ''. */
export const selectRewindNotice = ({ playing, currentTime, recordedEnd }: State): string =>
  !playing && currentTime < recordedEnd.now ? projectorText.live.rewoundTo(formatClock(currentTime)) : '';

export const firstSentenceOf = (detail: string): string => detail.split(/(?<=\.) (?=[A-Z])/)[0]!;
