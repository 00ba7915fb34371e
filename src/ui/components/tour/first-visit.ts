/**
 * Who is here for the first time is offered a tour, once: whoever has taken it up, put it aside or opened anything is
 * never asked again, nor in this session where the browser keeps nothing.
 */
import { TOUR_ID } from '../../../content/lessons/next-lesson.ts';
import { readPreference, savePreference, readStoredValue } from '../preferences.ts';
import { actions, useStore, type State } from '../../store/index.ts';

/** What whoever has been here before has left. */
const TRACES = ['raftarium.progress', 'raftarium.done'];

export const tourText = {
  tour: 'Two-minute tour',
  offer: 'New here?',
  decline: 'No thanks',
} as const;

let answered = false;
let watching = false;

export const isFirstVisit = (): boolean =>
  !answered && readPreference('tourOffered') === null && TRACES.every((key) => readStoredValue(key) === null);

/** The offer is answered, whatever by. */
export function dismissTourOffer(): void {
  if (answered) return;
  answered = true;
  savePreference('tourOffered', 'answered');
}

/** Something other than the run of a bare address has been opened, or is there to be continued. */
export const hasOpenedContent = ({ page, scenario, lesson, previousRun, presenting }: State): boolean =>
  page !== 'run' || scenario !== null || lesson !== null || previousRun !== null || presenting;

/** To open anything answers the offer too, wherever it stands by then. */
export function dismissTourOfferOnOpen(): void {
  if (watching) return;
  watching = true;
  const look = (state: State) => {
    if (hasOpenedContent(state)) dismissTourOffer();
  };
  look(useStore.getState());
  useStore.subscribe(look);
}

export function startTour(): void {
  dismissTourOffer();
  actions.openDialog('none');
  void actions.openLesson(TOUR_ID);
}
