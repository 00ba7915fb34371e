import { type Headline, headlineOf } from '../../../narration/state/headline.ts';
import type { State } from '../../store/index.ts';

/** The cluster's status, without the Playground's notes about branches and the recording. */
export const selectLiveHeadline = (state: State): Headline =>
  headlineOf({ ...state, timeBeforeEnd: 0, branch: undefined });

export const firstSentenceOf = (detail: string): string => detail.split(/(?<=\.) (?=[A-Z])/)[0]!;
