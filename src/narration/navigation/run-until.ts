/**
 * The text for "Run until", which plays the simulation until a chosen condition holds. It is loaded on demand, because
 * it imports the registry of conditions.
 */
import type { CommandArgs } from '../../sim/commands/params.ts';
import type { ConditionDefinition } from '../../sim/conditions/define.ts';
import { findCondition, CONDITIONS } from '../../sim/conditions/index.ts';
import type { Micros } from '../../sim/state/types.ts';
import { SECOND } from '../../sim/util/time.ts';

export { parseCondition } from '../../sim/conditions/parse.ts';

/** The parts of a condition's definition that the "Run until" menu needs. */
export type OfferedCondition = Omit<ConditionDefinition, 'holds'>;
export const OFFERED_CONDITIONS: readonly OfferedCondition[] = CONDITIONS;

export const RUN_UNTIL_TEXT = {
  runUntil: (condition: string): string => `Run until ${condition}`,
  notMetWithin: (minutes: string, condition: string): string =>
    `The condition “${condition}” was not met within ${minutes} min of simulated time.`,
};
export type RunUntilMessages = typeof RUN_UNTIL_TEXT;

/** Returns the label that is shown while the simulation runs: "Run until S3 applies an entry at index 4". */
export function runUntilText(condition: string, args: CommandArgs, strings: RunUntilMessages = RUN_UNTIL_TEXT): string {
  return strings.runUntil(describeCondition(condition, args));
}

/** The notice for a condition that did not hold within the time limit. */
export function conditionNotReachedText(
  condition: string,
  args: CommandArgs,
  timeLimit: Micros,
  strings: RunUntilMessages = RUN_UNTIL_TEXT,
): string {
  return strings.notMetWithin(String(timeLimit / (60 * SECOND)), describeCondition(condition, args));
}

const describeCondition = (condition: string, args: CommandArgs): string =>
  findCondition(condition)?.sentence(args) ?? condition;
