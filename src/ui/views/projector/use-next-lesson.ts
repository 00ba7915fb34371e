import { type NextLesson, findNextLesson } from '../../../content/lessons/next-lesson.ts';
import { useStore } from '../../store/index.ts';
import { useSyllabus } from '../../components/question/use-syllabus.ts';

/** Returns the lesson that follows `id`, or undefined until the syllabus has loaded. A null `id` loads nothing. */
export function useNextLesson(id: string | null): NextLesson | undefined {
  const syllabus = useSyllabus(id !== null);
  const planId = useStore(({ progress }) => progress.plan ?? '');
  return id === null ? undefined : syllabus && findNextLesson(syllabus, id, planId);
}
