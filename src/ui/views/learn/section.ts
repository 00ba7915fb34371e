/** Chooses the section that the Learn page shows: the core course, or the lessons and scenarios of one topic. */
import { CORE_COURSE_ID, findSequenceId } from '../../../content/lessons/next-lesson.ts';
import type { LessonPlan } from '../../../content/lessons/types.ts';
import { SCENARIO_LISTINGS } from '../../../content/scenarios/families.ts';
import type { LessonCatalog, State } from '../../store/index.ts';
import { lessonsOfScenario } from './lesson-scenarios.ts';

export type LearnSection = Pick<LessonPlan, 'id' | 'title' | 'goal'>;

/** Returns the section in the URL, or otherwise the one that lists the open lesson or scenario, or the core course. */
export function sectionToShow(catalog: LessonCatalog, state: State): LearnSection {
  const { pageSection, lesson: openLesson, scenario, progress } = state;
  const course = catalog.plans.find(({ id }) => id === CORE_COURSE_ID)!;
  const followedSequenceId = progress.plan ?? '';
  const scenarioListing = SCENARIO_LISTINGS.find(({ name }) => name === (openLesson?.sourceScenario ?? scenario)?.name);
  const relatedLessons = [
    ...catalog.lessons.filter(({ id }) => id === openLesson?.lesson.id),
    ...(scenarioListing ? lessonsOfScenario(scenarioListing, catalog.lessons) : []),
  ];
  const candidateIds = [
    pageSection,
    ...relatedLessons.flatMap(({ id, topic }) => [findSequenceId(catalog, id, followedSequenceId), topic]),
    scenarioListing?.topicId,
  ];
  const sections = [course, ...catalog.topics];
  return candidateIds.flatMap((id) => sections.filter((section) => section.id === id))[0] ?? course;
}
