import { useLayoutEffect } from 'react';
import type { StudentAssignment } from '../../../../formats/assignment/types.ts';
import { loadWork, NO_WORK, useWork, workId, type WorkInProgress } from '../../../store/assignments/index.ts';

export function useSavedWork(assignment: StudentAssignment): WorkInProgress {
  const id = workId(assignment);
  useLayoutEffect(() => void loadWork(id), [id]);
  return useWork((workById) => workById[id] ?? NO_WORK);
}
