import { type NextLesson, findNextLesson } from '../../../content/lessons/next-lesson.ts';
import { useStore } from '../../store/index.ts';
import { useSyllabus } from '../../components/question/use-syllabus.ts';

/** What comes after a lesson; undefined until it is known. */
export function useNextLesson(id: string): NextLesson | undefined {
  const syllabus = useSyllabus();
  const followed = useStore(({ progress }) => progress.plan ?? '');
  return syllabus && findNextLesson(syllabus, id, followed);
}
