/** Prepares a lesson plan for presenting. Its parts are the items that can be presented. This loads on demand. */
import type { ScenarioPlayer } from '../../../content/plans/linked-moment.ts';
import { resolvePlan } from '../../../content/plans/resolve.ts';
import { planContentText } from '../../../content/plans/text.ts';
import type { Plan } from '../../../formats/plan/types.ts';
import type { Notices } from '../notices/notices.ts';
import type { LessonPlayer } from './lesson-player.ts';

interface Dependencies {
  readonly notices: Pick<Notices, 'show'>;
  readonly play: ScenarioPlayer;
  readonly openPlanPart: LessonPlayer['openPlanPart'];
}

/** Opens the first item from index `firstItem` on that can be presented. Resolves with whether it is open. */
export async function openPlan(
  { notices, play, openPlanPart }: Dependencies,
  source: Plan,
  firstItem: number,
): Promise<boolean> {
  const { items, lessons } = await resolvePlan(source, play);
  const itemIndexes = items.flatMap(({ lesson }, i) => (lesson === null ? [] : i));
  const part = itemIndexes.findIndex((i) => i >= firstItem);
  const problem =
    part < 0
      ? planContentText.nothingToPresent
      : await openPlanPart({ source, lessons, itemIndexes, part }, 'pushHistoryEntry');
  if (problem !== '') notices.show('problem', problem);
  return problem === '';
}
