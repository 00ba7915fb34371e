/**
 * The parts of the lesson panel that need the side panel's code or the model checker's claims. Most steps show none of
 * them, so they load on demand.
 */
import { lazyComponent } from '../../kit/lazy-component.tsx';

export const DetailsTab = lazyComponent(async () => (await import('../side-panel/details/DetailsTab.tsx')).DetailsTab);
export const SelectionActions = lazyComponent(
  async () => (await import('../../components/selection-actions/SelectionActions.tsx')).SelectionActions,
);
export const LatestExplanation = lazyComponent(async () => (await import('./LatestExplanation.tsx')).LatestExplanation);
export const StepClaims = lazyComponent(async () => (await import('./StepClaims.tsx')).StepClaims);
export const TaskSettings = lazyComponent(async () => (await import('./TaskSettings.tsx')).TaskSettings);
