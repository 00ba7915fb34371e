import { actions, type Syllabus } from '../../store/index.ts';
import { useAsyncResult } from '../page/use-async-result.ts';

/** Returns the syllabus, or undefined if it is still loading or failed to load. */
export const useSyllabus = (): Syllabus | undefined => useAsyncResult(actions.fetchSyllabus)[0] ?? undefined;
