import { useEffect, useRef, useState, type ReactNode } from 'react';
import { readPreference, savePreference } from '../../../components/preferences.ts';
import { useWorkerQuery, NO_ARGUMENTS } from '../../../hooks/use-worker-query.ts';
import { Button, moveRovingFocus } from '../../../kit/controls/index.ts';
import { pluralize } from '../../../../narration/index.ts';
import { actions, useStore, type NextEventChoice, type State } from '../../../store/index.ts';
import { useCommand } from '../shared/CommandButtons.tsx';
import { TextButton, RejectionMessage } from '../shared/parts.tsx';
import { ChoiceRow, TimerChoiceRow } from './ChoiceRow.tsx';
import { groupChoices, isChoiceSelected, choiceKey } from './choice-groups.ts';
import styles from './NextEvents.module.css';

const labels = {
  title: 'What can happen next',
  count: (n: number) => pluralize(n, 'choice', 'choices'),
  playing: 'Pause to choose the next event.',
  allServersDown: 'No server is running. Restart or resume a server to continue.',
  nothingPending: 'No messages are in flight and no timers are running.',
  groups: { message: 'Messages', write: 'Disk', timer: 'Timers' },
  more: (n: number) => `Show ${n} more`,
  random: 'Random event',
  keyboardHint:
    'Select an event with the arrow keys. Press Enter to activate its first button, or X to drop a message.',
} as const;
const selectIsManualClock = (state: State) => state.isManualClock;

/** Lists the possible next events while paused. It stays open with the manual clock, where the user picks each one. */
export function NextEvents() {
  const isManualClock = useStore(selectIsManualClock);
  const playing = useStore((state) => state.playing) && !isManualClock;
  // Whether the list is expanded is a preference on this device.
  const [expanded, setExpanded] = useState(() => readPreference('choicesOpen') === 'true');
  const isOpen = isManualClock || expanded;
  const toggle = () => {
    setExpanded(!isOpen);
    savePreference('choicesOpen', String(!isOpen));
  };
  const choices = useWorkerQuery(actions.fetchNextEventChoices, isOpen && !playing ? NO_ARGUMENTS : null);
  return (
    <section className={styles.next} aria-label={labels.title} data-manual={isManualClock || undefined}>
      <header className={styles.head}>
        <h2>
          {isManualClock ? (
            labels.title
          ) : (
            <TextButton aria-expanded={isOpen} onClick={toggle}>
              {labels.title}
            </TextButton>
          )}
        </h2>
        {isOpen && choices && !playing && <span>{labels.count(choices.length)}</span>}
      </header>
      {isOpen && playing && <p className={styles.empty}>{labels.playing}</p>}
      {isOpen && !playing && choices && <NextEventChoices choices={choices} />}
    </section>
  );
}

/** How many messages are listed initially. With the automatic clock, a hundred may be in flight. */
const INITIAL_MESSAGE_LIMIT = 12;

export function NextEventChoices({ choices }: { choices: readonly NextEventChoice[] }) {
  const listElement = useRef<HTMLDivElement>(null);
  /** After a focused row is activated, the row that takes its place gets the focus. */
  const activatedRowIndex = useRef<number | null>(null);
  const messages = useStore((state) => state.messagesInFlight);
  const selection = useStore((state) => state.selection);
  const allDown = useStore((state) => state.servers.slice(1).every(({ status }) => status === 'down'));
  // With the manual clock, the playback controls already have a "Random event" button.
  const isManualClock = useStore(selectIsManualClock);
  const [messageLimit, setMessageLimit] = useState(INITIAL_MESSAGE_LIMIT);
  const { runCommand, rejection } = useCommand();
  useEffect(() => {
    if (activatedRowIndex.current === null) return;
    const rows = rowsOf(listElement.current);
    rows[Math.min(activatedRowIndex.current, rows.length - 1)]?.focus();
    activatedRowIndex.current = null;
  }, [choices]);

  if (choices.length === 0)
    return <p className={styles.empty}>{allDown ? labels.allServersDown : labels.nothingPending}</p>;

  const perform = (choice: NextEventChoice, { name, args }: NextEventChoice['commands'][number]) => {
    const focusedElement = document.activeElement;
    const index = rowsOf(listElement.current).findIndex((row) => row.closest('li') === focusedElement?.closest('li'));
    activatedRowIndex.current = index < 0 ? null : index;
    void runCommand(name, args);
  };
  const { writes, timers, timerGroups, ...groups } = groupChoices(choices);
  const listedMessages = groups.messages.slice(0, messageLimit);
  const listedChoices = [...listedMessages, ...writes, ...timers];
  const tabStopChoice = listedChoices.find((choice) => isChoiceSelected(choice, selection)) ?? listedChoices[0];
  const renderRow = (choice: NextEventChoice) => {
    const { subject } = choice;
    return (
      <ChoiceRow
        key={choiceKey(choice)}
        choice={choice}
        message={subject.kind === 'message' ? messages.find(({ id }) => id === subject.message) : undefined}
        selected={isChoiceSelected(choice, selection)}
        isTabStop={choice === tabStopChoice}
        onAction={(action) => perform(choice, action)}
      />
    );
  };
  return (
    <div
      ref={listElement}
      className={styles.list}
      onKeyDown={(event) => moveRovingFocus(event, '[data-row]', 'vertical')}
    >
      <RejectionMessage text={rejection} />
      <Group title={labels.groups.message} hasItems={listedMessages.length > 0}>
        {listedMessages.map(renderRow)}
      </Group>
      {groups.messages.length > messageLimit && (
        <Button className={styles.more} onClick={() => setMessageLimit(Infinity)}>
          {labels.more(groups.messages.length - messageLimit)}
        </Button>
      )}
      <Group title={labels.groups.write} hasItems={writes.length > 0}>
        {writes.map(renderRow)}
      </Group>
      <Group title={labels.groups.timer} hasItems={timers.length + timerGroups.length > 0}>
        {timers.map(renderRow)}
        {timerGroups.map((group) => (
          <TimerChoiceRow key={group.commandName} {...group} selection={selection} onAction={perform} />
        ))}
      </Group>
      <footer className={styles.foot}>
        {!isManualClock && <Button onClick={actions.takeRandomEvent}>{labels.random}</Button>}
        <span>{labels.keyboardHint}</span>
      </footer>
    </div>
  );
}

const rowsOf = (listElement: HTMLElement | null) => [
  ...(listElement?.querySelectorAll<HTMLElement>('[data-row]') ?? []),
];

function Group({ title, hasItems, children }: { title: string; hasItems: boolean; children: ReactNode }) {
  return (
    hasItems && (
      <>
        <h3>{title}</h3>
        <ul>{children}</ul>
      </>
    )
  );
}
