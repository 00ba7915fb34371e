import { useStore } from '../store/index.ts';

/** Returns the page that a practice tool leads back to. Lessons open some tools, and expect the student to return. */
export const useToolParentPage = (): 'run' | 'practice' =>
  useStore(({ lesson }) => (lesson === null ? 'practice' : 'run'));
