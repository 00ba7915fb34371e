export { AssignmentsPage } from './AssignmentsPage.tsx';
export { StudentPage } from './student/StudentPage.tsx';
export { TaskBar } from './student/TaskBar.tsx';
export { SubmissionPage } from './SubmissionPage.tsx';
