/** Selects the lessons that the catalog lists: those of a topic, those of a lesson plan, or the search results. */
import type { Lesson } from '../../../content/lessons/types.ts';
import type { Syllabus } from '../../store/index.ts';
import { containsAllTerms } from '../../components/page/text-search.ts';

export type CatalogSelection = { readonly kind: 'topic' | 'plan'; readonly id: string };

export interface LessonCardGroup {
  readonly id: string;
  readonly title: string;
  readonly goal: string;
  readonly lessons: readonly Lesson[];
  /** The total duration. Only lesson plans have one. */
  readonly minutes?: number;
}

export const lessonMatches = ({ title, goal, misconception, sections }: Lesson, terms: readonly string[]): boolean =>
  containsAllTerms([title, goal, misconception, ...sections], terms);

export function groupLessons(
  { topics, lessons, plans }: Syllabus,
  selection: CatalogSelection,
  terms: readonly string[],
): readonly LessonCardGroup[] {
  const plan = plans.find(({ id }) => selection.kind === 'plan' && id === selection.id);
  if (plan && terms.length === 0)
    return [{ ...plan, lessons: plan.lessonIds.flatMap((id) => lessons.filter((lesson) => lesson.id === id)) }];
  return topics
    .filter(({ id }) => terms.length > 0 || id === selection.id)
    .map((topic) => ({
      ...topic,
      lessons: lessons.filter((lesson) => lesson.topic === topic.id && lessonMatches(lesson, terms)),
    }))
    .filter((group) => group.lessons.length > 0);
}
