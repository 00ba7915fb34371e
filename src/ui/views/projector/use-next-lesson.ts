import { type NextLesson, findNextLesson } from '../../../content/lessons/next-lesson.ts';
import { useStore } from '../../store/index.ts';
import { useSyllabus } from '../../components/question/use-syllabus.ts';

/** Returns the lesson that follows `id`, or undefined until the syllabus has loaded. */
export function useNextLesson(id: string): NextLesson | undefined {
  const syllabus = useSyllabus();
  const planId = useStore(({ progress }) => progress.plan ?? '');
  return syllabus && findNextLesson(syllabus, id, planId);
}
