import type { ReactNode } from 'react';
import { useSavedAssignments } from '../../store/assignments/index.ts';
import { useStore } from '../../store/index.ts';
import { NewAssignment } from './create/NewAssignment.tsx';
import { AssignmentReview } from './review/AssignmentReview.tsx';
import { ProblemPage } from './shared/ProblemPage.tsx';

/** The instructor's page. `pageSection`, the URL's last part, is a kind of assignment to create or a saved one's id. */
export function AssignmentsPage(): ReactNode {
  const section = useStore((state) => state.pageSection) || 'run';
  const saved = useSavedAssignments(({ list }) => list.find(({ id }) => id === section));
  if (section === 'run' || section === 'puzzle' || section === 'quiz') return <NewAssignment kind={section} />;
  if (saved) return <AssignmentReview key={saved.id} saved={saved} />;
  return (
    <ProblemPage
      title="Assignment not found"
      advice="This address works only in the browser in which the assignment was created."
      problem="If you are a student, ask your instructor for the link for students. If you are the instructor, open your task.json under Teach > Assignments > New."
    />
  );
}
