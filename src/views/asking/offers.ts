/** What can be done about a search that has found no run. */
import { BOUNDS } from '../../questions/bounds.ts';
import { type Answer, answers, asking, type Bounds } from '../../store/asking/index.ts';
import { words } from './words.ts';

export interface Offer {
  readonly label: string;
  readonly act: () => void;
}

export function offersFor(answer: Answer): readonly Offer[] {
  const { id, phase, progress, query } = answer;
  const { bounds } = query;
  const within = (label: string, changes: Partial<Bounds>): Offer => ({
    label,
    act: () => void asking.recall(answer, { ...bounds, ...changes }),
  });
  const raised = (name: keyof Bounds, by: number) =>
    Math.max(bounds[name], Math.min(bounds[name] + by, BOUNDS.find((bound) => bound.id === name)!.max));
  const lower = progress.depth > 0 ? [within(words.lower, { steps: progress.depth })] : [];
  if (phase === 'searching') return [{ label: words.stop, act: () => answers.stop(id) }];
  if (phase === 'stopped') return [{ label: words.goOn, act: () => answers.goOn(id) }, ...lower];
  if (phase === 'released') return [within(words.anew, {}), ...lower];
  if (progress.ending?.kind === 'found') return [];
  if (progress.ending?.kind !== 'none') return lower;
  const raise = within(words.raise, { steps: raised('steps', 2), term: raised('term', 1) });
  return bounds.flights === 0 ? [raise, within(words.overlap, { flights: 1 })] : [raise];
}
