import { useShallow } from 'zustand/shallow';
import { StatusHeadline } from '../../components/headline/StatusHeadline.tsx';
import { useStore } from '../../store/index.ts';
import { lessonHeadline } from './headlines.ts';

/** The headline during a lesson, which withholds the cluster's status whenever it could give away an answer. */
export function LessonHeadline() {
  return <StatusHeadline {...useStore(useShallow(lessonHeadline))} />;
}
