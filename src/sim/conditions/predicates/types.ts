/** A condition is something that a run can wait for, such as a leader being elected. */
import type { ArgsOf, CommandArgs } from '../../commands/params.ts';
import type { SimEvent } from '../../state/types.ts';
import type { World } from '../../state/world.ts';
import type { CONDITIONS } from '../definitions.ts';

/** Whether the condition became true in the event that was just simulated. It runs after every event, so it must be cheap. */
export type ConditionPredicate<Args = CommandArgs> = (world: World, event: SimEvent, args: Args) => boolean;

/** One predicate for each condition, by name. */
export type ConditionPredicates = {
  readonly [Condition in (typeof CONDITIONS)[number] as Condition['id']]: ConditionPredicate<
    ArgsOf<Condition['params']>
  >;
};
