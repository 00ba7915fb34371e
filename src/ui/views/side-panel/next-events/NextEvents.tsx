import { useEffect, useRef, useState, type ReactNode } from 'react';
import { readPreference, savePreference } from '../../../components/preferences.ts';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { Button, moveRovingFocus } from '../../../kit/controls/index.ts';
import { pluralize } from '../../../../narration/index.ts';
import { actions, useStore, type NextEventChoice, type State } from '../../../store/index.ts';
import { useCommand } from '../shared/CommandButtons.tsx';
import { LineButton, RejectionMessage } from '../shared/parts.tsx';
import { ChoiceRow, TimerChoiceRow } from './ChoiceRow.tsx';
import { groupChoices, isChoiceSelected, choiceKey } from './choice-groups.ts';
import styles from './NextEvents.module.css';

const labels = {
  title: 'What can happen next',
  count: (n: number) => pluralize(n, 'choice', 'choices'),
  playing: 'Pause to choose the next event.',
  empty: 'All servers are down. Restart a server to continue.',
  quiet: 'No messages are in flight and no timers are running.',
  groups: { message: 'Messages', write: 'Disk', timer: 'Timers' },
  more: (n: number) => `Show ${n} more`,
  random: 'Random event',
  keys: 'Use the arrow keys to move, Enter for the first action, and X to drop a message.',
} as const;
const selectManual = (state: State) => state.manual;

/** What can happen next, while time stands still; under the running clock it can be folded. */
export function NextEvents() {
  const manual = useStore(selectManual);
  const playing = useStore((state) => state.playing) && !manual;
  // Under the running clock it is open or not as the reader left it on this device.
  const [unfolded, setUnfolded] = useState(() => readPreference('choicesOpen') === 'true');
  const open = manual || unfolded;
  const fold = () => {
    setUnfolded(!open);
    savePreference('choicesOpen', String(!open));
  };
  const choices = useWorkerQuery(actions.fetchNextEventChoices, open && !playing ? 'now' : null);
  return (
    <section
      className={styles.next}
      aria-label={labels.title}
      data-open={open || undefined}
      data-manual={manual || undefined}
    >
      <header className={styles.head}>
        <h2>
          {manual ? (
            labels.title
          ) : (
            <LineButton aria-expanded={open} onClick={fold}>
              {labels.title}
            </LineButton>
          )}
        </h2>
        {open && choices && !playing && <span>{labels.count(choices.length)}</span>}
      </header>
      {open && playing && <p className={styles.empty}>{labels.playing}</p>}
      {open && !playing && choices && <NextEventChoices choices={choices} />}
    </section>
  );
}

/** So many messages are listed at first: under the running clock there may be a hundred. */
const MOST = 12;

export function NextEventChoices({ choices }: { choices: readonly NextEventChoice[] }) {
  const box = useRef<HTMLDivElement>(null);
  /** Which row was acted on by the keyboard: the next one takes its focus when it is gone. */
  const acted = useRef(-1);
  const messages = useStore((state) => state.messages);
  const selection = useStore((state) => state.selection);
  const allDown = useStore((state) => state.servers.slice(1).every(({ status }) => status === 'down'));
  // The transport of the manual clock has the dice.
  const manual = useStore(selectManual);
  const [most, setMost] = useState(MOST);
  const { run, problem } = useCommand();
  useEffect(() => {
    if (acted.current === -1) return;
    const rows = rowsOf(box.current);
    rows[Math.min(acted.current, rows.length - 1)]?.focus();
    acted.current = -1;
  }, [choices]);

  if (choices.length === 0) return <p className={styles.empty}>{allDown ? labels.empty : labels.quiet}</p>;

  const act = (choice: NextEventChoice, { name, args }: NextEventChoice['acts'][number]) => {
    const focused = document.activeElement;
    acted.current = rowsOf(box.current).findIndex((row) => row.closest('li') === focused?.closest('li'));
    void run(name, args);
  };
  const { writes, timers, crowds, ...groups } = groupChoices(choices);
  const flying = groups.messages.slice(0, most);
  const listed = [...flying, ...writes, ...timers];
  const stop = listed.find((choice) => isChoiceSelected(choice, selection)) ?? listed[0];
  const row = (choice: NextEventChoice) => {
    const { what } = choice;
    return (
      <ChoiceRow
        key={choiceKey(choice)}
        choice={choice}
        message={what.kind === 'message' ? messages.find(({ id }) => id === what.message) : undefined}
        chosen={isChoiceSelected(choice, selection)}
        tabStop={choice === stop}
        onAct={(chosen) => act(choice, chosen)}
      />
    );
  };
  return (
    <div ref={box} className={styles.list} onKeyDown={(event) => moveRovingFocus(event, '[data-row]', 'vertical')}>
      <RejectionMessage text={problem} />
      <Group title={labels.groups.message} any={flying.length > 0}>
        {flying.map(row)}
      </Group>
      {groups.messages.length > most && (
        <Button className={styles.more} onClick={() => setMost(Infinity)}>
          {labels.more(groups.messages.length - most)}
        </Button>
      )}
      <Group title={labels.groups.write} any={writes.length > 0}>
        {writes.map(row)}
      </Group>
      <Group title={labels.groups.timer} any={timers.length + crowds.length > 0}>
        {timers.map(row)}
        {crowds.map((crowd) => (
          <TimerChoiceRow key={crowd.act} {...crowd} selection={selection} onAct={act} />
        ))}
      </Group>
      <footer className={styles.foot}>
        {!manual && <Button onClick={actions.takeRandomEvent}>{labels.random}</Button>}
        <span>{labels.keys}</span>
      </footer>
    </div>
  );
}

const rowsOf = (box: HTMLElement | null) => [...(box?.querySelectorAll<HTMLElement>('[data-row]') ?? [])];

function Group({ title, any, children }: { title: string; any: boolean; children: ReactNode }) {
  return (
    any && (
      <>
        <h3>{title}</h3>
        <ul>{children}</ul>
      </>
    )
  );
}
