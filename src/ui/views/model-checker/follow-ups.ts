/** The actions offered for a search that has not found a run, such as stopping it or raising its bounds. */
import { BOUNDS } from '../../../model-checker/bounds.ts';
import {
  type ModelCheckEntry,
  modelCheckResults,
  queryFormActions,
  type ModelCheckBounds,
} from '../../store/model-checker/index.ts';
import { modelCheckerText } from './text.ts';

export interface SearchFollowUp {
  readonly label: string;
  readonly run: () => void;
}

export function followUpsFor(answer: ModelCheckEntry): readonly SearchFollowUp[] {
  const { id, phase, progress, query } = answer;
  const { bounds } = query;
  const searchAgainWith = (label: string, changes: Partial<ModelCheckBounds>): SearchFollowUp => ({
    label,
    run: () => void queryFormActions.recall(answer, { ...bounds, ...changes }),
  });
  const raisedBound = (name: keyof ModelCheckBounds, increment: number) =>
    Math.max(bounds[name], Math.min(bounds[name] + increment, BOUNDS.find((bound) => bound.id === name)!.max));
  const lowerBoundsActions =
    progress.depth > 0 ? [searchAgainWith(modelCheckerText.lower, { steps: progress.depth })] : [];
  if (phase === 'searching') return [{ label: modelCheckerText.stop, run: () => modelCheckResults.stop(id) }];
  if (phase === 'stopped')
    return [{ label: modelCheckerText.resume, run: () => modelCheckResults.resume(id) }, ...lowerBoundsActions];
  // A released search has lost its worker, so it can't be resumed.
  if (phase === 'released') return [searchAgainWith(modelCheckerText.startOver, {}), ...lowerBoundsActions];
  if (progress.result?.kind === 'found') return [];
  if (progress.result?.kind !== 'none') return lowerBoundsActions;
  const raiseBoundsAction = searchAgainWith(modelCheckerText.raise, {
    steps: raisedBound('steps', 2),
    term: raisedBound('term', 1),
  });
  // `flights` is the number of messages that may stay in flight between steps. With 0, no message is delayed.
  return bounds.flights === 0
    ? [raiseBoundsAction, searchAgainWith(modelCheckerText.overlap, { flights: 1 })]
    : [raiseBoundsAction];
}
