/** The steps before a story's `begin` line are one panel and one slide. */
import type { FigureContent } from '#formats/scenario/figure-content.ts';
import { momentAfterAction } from '#history/record/action-extent.ts';
import type { History } from '#history/record/history.ts';
import type { Moment } from '#history/record/moment.ts';
import { listActions } from '#history/steps/actions.ts';

/** Undefined if no step comes before `begin`. */
export function momentOfBegin(history: History, { setupStepIds = [] }: FigureContent = {}): Moment | undefined {
  const last = listActions(history).findLast(
    ({ command }) => command.name === 'step' && setupStepIds.includes(command.args.id),
  );
  return last && momentAfterAction(history, last);
}
