import { range } from 'd3';
import { type ComponentProps, useState } from 'react';
import { COMMAND_HELP } from '../../../../narration/index.ts';
import type { CommandArgs } from '../../../../sim/commands/params.ts';
import type { CommandFunction } from '../../../../sim/index.ts';
import { AmountForm } from '../../../components/commands/AmountForm.tsx';
import { findMissingParameter, sortByLabelLength } from '../../../components/commands/available-commands.ts';
import { Button, NumberField } from '../../../kit/controls/index.ts';
import { unsafeVariants } from '../../../../narration/rules/unsafe-variants.ts';
import { MS } from '../../../geometry/time-axis/units.ts';
import { actions, type CatalogCommand, useStore } from '../../../store/index.ts';
import { RejectionMessage, PanelNote } from './parts.tsx';
import { sidePanelText } from './text.ts';
import styles from './parts.module.css';

const NO_COMMAND = '';
const labels = { to: (label: string) => `${label} to` } as const;

interface Props {
  readonly label: string;
  readonly commands: readonly CatalogCommand[];
  /** The arguments that identify what the user has selected, such as a server or a message. */
  readonly args: CommandArgs;
}

/**
 * A button for each command. If a command needs a number or a second server, its button opens a small form. A variant
 * that breaks an assumption of Raft, such as a restart that loses the disk, gets its own button.
 */
export function CommandButtons({ label, commands, args }: Props) {
  const { runCommand, rejection } = useCommand();
  const serverCount = useStore((state) => state.serverCount);
  const [openCommandId, setOpenCommandId] = useState(NO_COMMAND);
  const openCommand = commands.find(({ id }) => id === openCommandId);
  const missingParam = openCommand && findMissingParameter(openCommand, args);
  const send = (command: CatalogCommand, extraArgs: CommandArgs) =>
    runCommand(command.id, { ...argsFor(command, args), ...extraArgs });
  return (
    <div className={styles.commands} role="group" aria-label={label}>
      {sortByLabelLength(commands).map((item) => (
        <Button
          key={item.id}
          title={COMMAND_HELP[item.id]}
          aria-expanded={findMissingParameter(item, args) ? openCommandId === item.id : undefined}
          onClick={() => {
            if (findMissingParameter(item, args)) setOpenCommandId(openCommandId === item.id ? NO_COMMAND : item.id);
            else void send(item, {});
          }}
        >
          {item.label}
          {findMissingParameter(item, args) && '…'}
        </Button>
      ))}
      {commands.flatMap(({ id }) =>
        unsafeVariants(id, args).map((variant) => (
          <Button key={variant.label} onClick={() => void runCommand(id, variant.args)}>
            {variant.label}
          </Button>
        )),
      )}
      {openCommand && missingParam?.type === 'server' && (
        <ServerChoice
          key={openCommand.id}
          label={labels.to(openCommand.label)}
          servers={range(1, serverCount + 1).filter((id) => !Object.values(args).includes(id))}
          onChoose={(server) => {
            setOpenCommandId(NO_COMMAND);
            void send(openCommand, { [missingParam.name]: server });
          }}
        />
      )}
      {openCommand && missingParam?.type === 'duration' && (
        <DurationForm
          key={openCommand.id}
          label={missingParam.label}
          initialMs={missingParam.default / MS}
          buttonLabel={openCommand.label}
          onSend={(ms) => send(openCommand, { [missingParam.name]: Math.round(ms * MS) })}
        />
      )}
      {openCommand && missingParam?.type === 'integer' && (
        <FaultAmountForm
          key={openCommand.id}
          command={openCommand}
          args={args}
          onDone={() => setOpenCommandId(NO_COMMAND)}
        />
      )}
      <RejectionMessage text={rejection} />
    </div>
  );
}

/** Keeps only the arguments that the command declares, because commands reject unknown arguments. */
const argsFor = ({ params }: CatalogCommand, args: CommandArgs): CommandArgs =>
  Object.fromEntries(params.flatMap(({ name }) => (name in args ? [[name, args[name]!]] : [])));

/** A ref callback that reveals a form, which may be below the visible part of the side panel on a phone. */
export const scrollFormIntoView = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'nearest' });

interface ServerChoiceProps {
  readonly label: string;
  readonly servers: readonly number[];
  readonly onChoose: (server: number) => void;
}

/** A row of buttons for choosing the server that a command applies to. */
function ServerChoice({ label, servers, onChoose }: ServerChoiceProps) {
  return (
    <div ref={scrollFormIntoView} className={styles.inlineForm} role="group" aria-label={label}>
      <span aria-hidden="true">{label}</span>
      {servers.map((id) => (
        <Button key={id} onClick={() => onChoose(id)}>
          {sidePanelText.server(id)}
        </Button>
      ))}
    </div>
  );
}

const focusField = (element: HTMLElement | null) => element?.querySelector('input')?.focus();

/** A form for the severity of a fault, such as a loss rate. When it is done, the focus returns to its button. */
function FaultAmountForm({ command, args, onDone }: ComponentProps<typeof AmountForm>) {
  const [opener] = useState(() => document.activeElement as HTMLElement | null);
  const handleDone = () => {
    opener?.focus();
    onDone();
  };
  return (
    <div ref={focusField} className={styles.inlineForm}>
      <AmountForm command={command} args={args} onDone={handleDone} />
      <PanelNote size="small">{COMMAND_HELP[command.id]}</PanelNote>
    </div>
  );
}

function DurationForm(props: {
  label: string;
  initialMs: number;
  buttonLabel: string;
  onSend: (ms: number) => Promise<string>;
}) {
  const [ms, setMs] = useState(props.initialMs);
  return (
    <div className={styles.inlineForm}>
      <NumberField
        label={props.label}
        unit="ms"
        value={ms}
        autoFocus
        onCommit={(value) => {
          setMs(value);
          return ''; // No validation error.
        }}
      />
      <Button onClick={() => void props.onSend(ms)}>{props.buttonLabel}</Button>
    </div>
  );
}

/** Returns a function that runs commands, and the last command's error message ('' if it succeeded). */
export function useCommand() {
  const [rejection, setRejection] = useState('');
  const runCommand: CommandFunction<Promise<string>> = async (name, args) => {
    const error = await actions.command(name, args);
    setRejection(error);
    return error;
  };
  return { runCommand, rejection };
}
