import type { CommandArgs } from '../../../sim/commands/params.ts';
import { NumberForm } from '../../kit/controls/NumberForm.tsx';
import { actions, type CatalogCommand } from '../../store/index.ts';
import { extraParameterOf } from './available-commands.ts';

interface Props {
  readonly command: CatalogCommand;
  /** What the selection gives. */
  readonly args: CommandArgs;
  readonly onDone: () => void;
}

const PERCENT = / in percent$/;

/** The one figure that a command asks for; a refusal stands at the field. */
export function AmountForm({ command, args, onDone }: Props) {
  const param = extraParameterOf(command, args);
  if (param?.type !== 'duration' && param?.type !== 'integer') return null;
  const isTime = param.type === 'duration';
  const carryOut = async (figure: number) => {
    const refusal = await actions.command(command.id, {
      ...args,
      [param.name]: isTime ? Math.round(figure * 1000) : figure,
    });
    if (refusal === '') onDone();
    return refusal;
  };
  // "Delay" goes on with "by"; a longer name leaves no room for that.
  const isVerb = !command.label.includes(' ');
  return (
    <NumberForm
      label={isVerb ? `${command.label} ${param.label.toLowerCase()}` : param.label.replace(PERCENT, '')}
      initial={(param.default ?? param.min) / (isTime ? 1000 : 1)}
      unit={isTime ? 'ms' : PERCENT.test(param.label) ? '%' : ''}
      submit={isVerb ? command.label : 'Set'}
      onSubmit={carryOut}
    />
  );
}
