/**
 * Tracks whether to offer the tour. The offer ends for good once the user starts the tour, declines it or opens other
 * content. If storage is unavailable, that lasts until the page is reloaded.
 */
import { TOUR_ID } from '../../../content/lessons/next-lesson.ts';
import { readPreference, savePreference, readStoredValue } from '../preferences.ts';
import { actions, useStore, type State } from '../../store/index.ts';

/** Storage keys whose presence shows that the user has visited before. */
const RETURNING_VISITOR_KEYS = ['raftarium.progress', 'raftarium.done'];

export const tourText = {
  tour: 'Two-minute tour',
  offer: 'New here?',
  decline: 'No thanks',
} as const;

let isOfferDismissed = false;
let isSubscribed = false;

export const isFirstVisit = (): boolean =>
  !isOfferDismissed &&
  readPreference('tourOffered') === null &&
  RETURNING_VISITOR_KEYS.every((key) => readStoredValue(key) === null);

/** Records that the tour should not be offered again. */
export function dismissTourOffer(): void {
  if (isOfferDismissed) return;
  isOfferDismissed = true;
  savePreference('tourOffered', 'answered');
}

/** Whether the user has opened anything besides the default run, or has an earlier run to continue. */
export const hasOpenedContent = ({ page, scenario, lesson, previousRun, presenting }: State): boolean =>
  page !== 'run' || scenario !== null || lesson !== null || previousRun !== null || presenting;

/** Dismisses the offer as soon as the user opens other content, even if the offer is no longer on the screen. */
export function dismissTourOfferOnOpen(): void {
  if (isSubscribed) return;
  isSubscribed = true;
  const check = (state: State) => {
    if (hasOpenedContent(state)) dismissTourOffer();
  };
  check(useStore.getState());
  useStore.subscribe(check);
}

export function startTour(): void {
  dismissTourOffer();
  actions.openDialog('none');
  void actions.openLesson(TOUR_ID);
}
