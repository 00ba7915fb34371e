import { actions, type LessonCatalog } from '../../store/index.ts';
import { useAsyncResult } from '../page/use-async-result.ts';

const loadNothing = () => Promise.resolve(null);

/** Returns the catalog, or undefined if it is still loading, failed to load or is not needed. */
export const useLessonCatalog = (isNeeded = true): LessonCatalog | undefined => {
  const [catalog] = useAsyncResult(isNeeded ? actions.fetchLessonCatalog : loadNothing);
  return catalog ?? undefined;
};
