/** The store of the plan editor. This module loads with the Teach page, and keeps its state while another page is open. */
import { browserEnvironment } from '../browser-environment.ts';
import { appStore } from '../instance.ts';
import { PLANS_KEY } from './plan-storage.ts';
import { createPlansStore } from './plans.ts';

export const { usePlans, planActions } = createPlansStore(
  appStore.storage,
  // The letter keeps the plans in the order of their creation, because an object sorts keys that are integers.
  () => `p${browserEnvironment.randomSeed().toString(36)}`,
);

window.addEventListener('storage', ({ key }) => {
  if (key === null || key.endsWith(`.${PLANS_KEY}`)) planActions.refresh();
});
