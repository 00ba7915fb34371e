import { useStore } from '../store/index.ts';

/** Returns the page that a tool such as the model checker leads back to: the open lesson, or else Practice. */
export const useToolParentPage = (): 'run' | 'practice' =>
  useStore(({ lesson }) => (lesson === null ? 'practice' : 'run'));
