/**
 * A condition is something that can happen in an event. "Run until", scenarios, lessons and the model checker wait for
 * conditions.
 */
import type { ArgsOf, CommandArgs, CommandParam } from '../commands/params.ts';

/** Without type arguments, this is the definition of any condition. */
export interface ConditionDefinition<
  Id extends string = string,
  Params extends readonly CommandParam[] = readonly CommandParam[],
  Args = CommandArgs,
> {
  readonly id: Id;
  readonly params: Params;
  /** The text of its menu item: "a leader is elected". */
  readonly label: string;
  /** Completes "Run until ...": "S3 applies an entry at index 4". */
  sentence(args: Args): string;
}

/** Infers the literal types of a condition's id and parameters, and from them the type of its arguments. */
export function defineCondition<const Id extends string, const Params extends readonly CommandParam[]>(
  definition: ConditionDefinition<Id, Params, NoInfer<ArgsOf<Params>>>,
): ConditionDefinition<Id, Params, ArgsOf<Params>> {
  return definition;
}
