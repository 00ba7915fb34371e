/** What diagram and table have in common: the looks of a line, and the way into one of its trials. */
import { actions } from '../../store/index.ts';
import { type ExperimentState, experimentActions, type TrialSeries } from '../../store/experiment/index.ts';
import { experimentText } from './text.ts';

export const selectSeries = ({ lines }: ExperimentState): readonly TrialSeries[] => lines;

/** Lines differ in their dashes, not in their colour. By the order of the settings; the recommended range is whole. */
export const SERIES_DASHES = ['1.5 4', '11 3 2 3 2 3', '11 3 2 3', '4 3', '9 4', 'none'] as const;

/** Opens a trial as a run, paused at its crash; the run before it can be had back. */
export async function openTrial({ id, label }: TrialSeries['setting'], seed: number): Promise<void> {
  const trial = await experimentActions.fetchTrial(id, seed);
  const problems = trial === null ? null : await actions.openScenarioText(trial.text);
  if (trial === null || problems === null || problems.length > 0) return actions.showNotice(experimentText.notOpened);
  actions.seekMoment(trial.from);
  actions.showNotice(experimentText.opened(label, seed), {
    label: experimentText.back,
    run: () => actions.setPage('experiment'),
  });
}
