import { range } from 'd3';
import { type ComponentProps, useState } from 'react';
import type { CommandArgs } from '../../../../sim/commands/params.ts';
import type { CommandFunction } from '../../../../sim/index.ts';
import { AmountForm } from '../../../components/commands/AmountForm.tsx';
import { extraParameterOf, sortByLabelLength } from '../../../components/commands/available-commands.ts';
import { Button, NumberField } from '../../../kit/controls/index.ts';
import { unsafeVariants } from '../../../../narration/rules/unsafe-variants.ts';
import { actions, type CatalogCommand, useStore } from '../../../store/index.ts';
import { RejectionMessage, PanelNote } from './parts.tsx';
import { sidePanelText } from './text.ts';
import styles from './parts.module.css';

const labels = { to: (label: string) => `${label} to` } as const;

interface Props {
  readonly label: string;
  readonly commands: readonly CatalogCommand[];
  /** The arguments that the selection gives. */
  readonly args: CommandArgs;
  /** What else can be done there, in the same row. */
  readonly others?: readonly Other[];
}

interface Other {
  readonly label: string;
  readonly help: string;
  readonly act: () => void;
}
const NO_OTHERS: readonly Other[] = [];

/** Commands as buttons; one that needs a figure or another server besides the selection asks for it below. */
export function CommandButtons({ label, commands, args, others = NO_OTHERS }: Props) {
  const { run, problem } = useCommand();
  const size = useStore((state) => state.size);
  const [open, setOpen] = useState('');
  const opened = commands.find(({ id }) => id === open);
  const param = opened && extraParameterOf(opened, args);
  const send = (command: CatalogCommand, more: CommandArgs) => run(command.id, { ...argsFor(command, args), ...more });
  return (
    <div className={styles.commands} role="group" aria-label={label}>
      {sortByLabelLength([...commands, ...others]).map((one) =>
        'act' in one ? (
          <Button key={one.label} title={one.help} onClick={one.act}>
            {one.label}
          </Button>
        ) : (
          <Button
            key={one.id}
            title={one.help}
            aria-expanded={extraParameterOf(one, args) ? open === one.id : undefined}
            onClick={() => {
              if (extraParameterOf(one, args)) setOpen(open === one.id ? '' : one.id);
              else void send(one, {});
            }}
          >
            {one.label}
            {extraParameterOf(one, args) && '…'}
          </Button>
        ),
      )}
      {commands.flatMap(({ id }) =>
        unsafeVariants(id, args).map((way) => (
          <Button key={way.label} onClick={() => void run(id, way.args)}>
            {way.label}
          </Button>
        )),
      )}
      {opened && param?.type === 'server' && (
        <ServerChoice
          key={opened.id}
          label={labels.to(opened.label)}
          servers={range(1, size + 1).filter((id) => !Object.values(args).includes(id))}
          onChoose={(server) => {
            setOpen('');
            void send(opened, { [param.name]: server });
          }}
        />
      )}
      {opened && param?.type === 'duration' && (
        <Duration
          key={opened.id}
          label={param.label}
          initial={param.default / 1000}
          action={opened.label}
          onSend={(ms) => send(opened, { [param.name]: Math.round(ms * 1000) })}
        />
      )}
      {opened && param?.type === 'integer' && (
        <FaultAmountForm key={opened.id} command={opened} args={args} onDone={() => setOpen('')} />
      )}
      <RejectionMessage text={problem} />
    </div>
  );
}

/** Of what the selection gives, what this command asks for: commands refuse arguments they do not know. */
const argsFor = ({ params }: CatalogCommand, args: CommandArgs): CommandArgs =>
  Object.fromEntries(params.flatMap(({ name }) => (name in args ? [[name, args[name]!]] : [])));

/** On a phone the sheet may end above it. */
export const scrollFormIntoView = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'nearest' });

interface ServerChoiceProps {
  readonly label: string;
  readonly servers: readonly number[];
  readonly onChoose: (server: number) => void;
}

/** For a command to a server that is not selected, or between two: which one. */
export function ServerChoice({ label, servers, onChoose }: ServerChoiceProps) {
  return (
    <div ref={scrollFormIntoView} className={styles.asked} role="group" aria-label={label}>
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

/** How much of a fault, and what that means. When it is done, the focus goes back to the button that opened it. */
export function FaultAmountForm({ command, args, onDone }: ComponentProps<typeof AmountForm>) {
  const [opener] = useState(() => document.activeElement as HTMLElement | null);
  const done = () => {
    opener?.focus();
    onDone();
  };
  return (
    <div ref={focusField} className={styles.asked}>
      <AmountForm command={command} args={args} onDone={done} />
      <PanelNote size="small">{command.help}</PanelNote>
    </div>
  );
}

function Duration(props: { label: string; initial: number; action: string; onSend: (ms: number) => Promise<string> }) {
  const [ms, setMs] = useState(props.initial);
  return (
    <div className={styles.asked}>
      <NumberField
        label={props.label}
        unit="ms"
        value={ms}
        autoFocus
        onCommit={(value) => {
          setMs(value);
          return '';
        }}
      />
      <Button onClick={() => void props.onSend(ms)}>{props.action}</Button>
    </div>
  );
}

/** Carries out commands and keeps the sentence of the last refusal, '' when it was carried out. */
export function useCommand() {
  const [problem, setProblem] = useState('');
  const run: CommandFunction<Promise<string>> = async (name, args) => {
    const answer = await actions.command(name, args);
    setProblem(answer);
    return answer;
  };
  return { run, problem };
}
