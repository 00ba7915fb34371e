import { actions, type Syllabus } from '../../store/index.ts';
import { useLoaded } from '../page/OverlayPage.tsx';

/** Undefined until it is known. */
export const useSyllabus = (): Syllabus | undefined => useLoaded(actions.fetchSyllabus)[0] ?? undefined;
