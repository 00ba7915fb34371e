import type { CommandArgs } from '../../../sim/commands/params.ts';
import { NumberForm } from '../../kit/controls/NumberForm.tsx';
import { actions, type CatalogCommand } from '../../store/index.ts';
import { extraParameterOf } from './available-commands.ts';

interface Props {
  readonly command: CatalogCommand;
  /** The arguments that come from the current selection. */
  readonly args: CommandArgs;
  readonly onDone: () => void;
}

const PERCENT = / in percent$/;

/**
 * A form for the one number that a command still needs. If the command is rejected, the reason appears next to the
 * field.
 */
export function AmountForm({ command, args, onDone }: Props) {
  const param = extraParameterOf(command, args);
  if (param?.type !== 'duration' && param?.type !== 'integer') return null;
  const isTime = param.type === 'duration';
  const runCommand = async (amount: number) => {
    const error = await actions.command(command.id, {
      ...args,
      [param.name]: isTime ? Math.round(amount * 1000) : amount,
    });
    if (error === '') onDone();
    return error;
  };
  // A one-word label is joined with the parameter's label, as in "Delay by". Longer labels don't fit.
  const isVerb = !command.label.includes(' ');
  return (
    <NumberForm
      label={isVerb ? `${command.label} ${param.label.toLowerCase()}` : param.label.replace(PERCENT, '')}
      initialValue={(param.default ?? param.min) / (isTime ? 1000 : 1)}
      unit={isTime ? 'ms' : PERCENT.test(param.label) ? '%' : ''}
      submitLabel={isVerb ? command.label : 'Set'}
      onSubmit={runCommand}
    />
  );
}
