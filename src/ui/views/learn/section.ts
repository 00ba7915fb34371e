/** Chooses the section that the Learn page shows: the core course, or the lessons and scenarios of one topic. */
import { CORE_COURSE_ID, findSequenceId } from '../../../content/lessons/next-lesson.ts';
import type { LessonPlan } from '../../../content/lessons/types.ts';
import type { CatalogContent } from '../../components/page/catalog-content.ts';
import type { State } from '../../store/index.ts';
import { lessonsOfScenario } from './lesson-scenarios.ts';

export type LearnSection = Pick<LessonPlan, 'id' | 'title' | 'goal'>;

/** Returns the section in the URL, or otherwise the one that lists the open lesson or scenario, or the core course. */
export function sectionToShow({ syllabus, library }: CatalogContent, state: State): LearnSection {
  const { pageSection, lesson: openLesson, scenario, progress } = state;
  const course = syllabus.plans.find(({ id }) => id === CORE_COURSE_ID)!;
  const followedSequenceId = progress.plan ?? '';
  const scenarioCard = library.cards.find(({ name }) => name === scenario?.name);
  const relatedLessons = [
    ...syllabus.lessons.filter(({ id }) => id === openLesson?.lesson.id),
    ...(scenarioCard ? lessonsOfScenario(scenarioCard, syllabus.lessons) : []),
  ];
  const candidateIds = [
    pageSection,
    ...relatedLessons.flatMap(({ id, topic }) => [findSequenceId(syllabus, id, followedSequenceId), topic]),
    scenarioCard?.topicId,
  ];
  const sections = [course, ...syllabus.topics];
  return candidateIds.flatMap((id) => sections.filter((section) => section.id === id))[0] ?? course;
}
