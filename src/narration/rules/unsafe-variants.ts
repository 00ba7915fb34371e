/** Variants of an action that violate Raft's assumptions, such as restarting a server whose disk has lost its vote. */
import { type CommandArgs, commandDefinition, type CommandName, commandSentence } from '../../sim/index.ts';

export interface UnsafeVariant {
  readonly args: CommandArgs;
  /** For example, "Restart S2 with its vote erased from disk". */
  readonly label: string;
}

/** Returns one variant for each choice that the command declares unsafe. `args` identifies the command's target. */
export function unsafeVariants(name: CommandName, args: CommandArgs): UnsafeVariant[] {
  return commandDefinition(name).params.flatMap((param) => {
    if (param.type !== 'choice' || param.nonDefaultIsFault !== true) return [];
    const choices = param.choices.filter((choice) => choice !== param.default);
    return choices.map((choice) => {
      const variantArgs = { ...args, [param.name]: choice };
      // The sentence has the form "You restart S2.", and the label omits the subject and the period.
      const action = commandSentence(name, variantArgs).slice('You '.length, -1);
      return { args: variantArgs, label: `${action[0]!.toUpperCase()}${action.slice(1)}` };
    });
  });
}
