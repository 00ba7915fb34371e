import type { KeyboardEvent } from 'react';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { Button } from '../../../kit/controls/index.ts';
import { MessageGlyph } from '../../../kit/glyphs/index.ts';
import { choiceText, nameOfChoice, plainText } from '../../../../narration/index.ts';
import { actions, type NextEventChoice, type MessageInFlight, type Selection } from '../../../store/index.ts';
import { LineButton } from '../shared/parts.tsx';
import { isChoiceSelected, choiceKey, selectionForChoice, type TimerCommandName } from './choice-groups.ts';
import styles from './NextEvents.module.css';

const labels = {
  verb: (verb: string, server: number) => `${verb} S${server}`,
  timers: {
    heartbeat: 'Heartbeat timers',
    checkQuorum: 'CheckQuorum timers',
    timeout: 'Election timers',
    silence: 'Leader contact timers',
  } satisfies Record<TimerCommandName, string>,
} as const;

interface Props {
  readonly choice: NextEventChoice;
  /** The message that it is about, where it is listed. */
  readonly message: MessageInFlight | undefined;
  readonly chosen: boolean;
  /** The one row that Tab reaches. */
  readonly tabStop: boolean;
  readonly onAct: (act: NextEventChoice['acts'][number]) => void;
}

/** One thing that can happen: what it is, what would follow, and its verbs. Focus selects it on the stage too. */
export function ChoiceRow({ choice, message, chosen, tabStop, onAct }: Props) {
  const text = choiceText(choice, message);
  const [first] = choice.acts;
  const select = () => {
    if (!chosen) actions.select(selectionForChoice(choice));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const act = event.key === 'Enter' ? first : event.key.toLowerCase() === 'x' ? choice.acts.find(isDrop) : undefined;
    if (act === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    onAct(act);
  };
  return (
    <li className={styles.row} data-chosen={chosen || undefined}>
      <LineButton
        className={styles.what}
        data-row
        tabIndex={tabStop ? 0 : -1}
        aria-current={chosen || undefined}
        aria-label={`${plainText(text.title)}. ${plainText(text.then)}`}
        onFocus={select}
        onClick={select}
        onKeyDown={onKeyDown}
      >
        <Glyph choice={choice} message={message} />
        <span>
          <b>
            <NarrationText parts={text.title} />
          </b>
          <span className={styles.then}>
            <NarrationText parts={text.then} />
          </span>
        </span>
      </LineButton>
      {choice.acts.map((act, i) => (
        <Button
          key={act.name}
          className={styles.verb}
          look={chosen && i === 0 ? 'primary' : 'plain'}
          aria-label={nameOfChoice(choice, text, text.verbs[i]!)}
          tabIndex={chosen ? 0 : -1}
          onClick={() => onAct(act)}
        >
          {text.verbs[i]}
        </Button>
      ))}
    </li>
  );
}

const isDrop = ({ name }: NextEventChoice['acts'][number]) => name === 'drop';

function Glyph({ choice: { what }, message }: { choice: NextEventChoice; message: MessageInFlight | undefined }) {
  if (what.kind === 'timer') return <Ring share={what.share} />;
  if (what.kind === 'write') return <Write />;
  return message ? <MessageGlyph kind={message.kind} term={message.term} count={message.count} size={30} /> : <span />;
}

interface TimerChoiceRowProps {
  readonly act: TimerCommandName;
  readonly choices: readonly NextEventChoice[];
  readonly selection: Selection;
  readonly onAct: (choice: NextEventChoice, act: NextEventChoice['acts'][number]) => void;
}

/** Many timers of one kind: a row of buttons, and what would follow for the one in question. */
export function TimerChoiceRow({ act: shared, choices, selection, onAct }: TimerChoiceRowProps) {
  const chosen = choices.find((choice) => isChoiceSelected(choice, selection)) ?? choices[0]!;
  return (
    <li className={styles.crowd}>
      <span className={styles.then} aria-hidden="true">
        {labels.timers[shared]}
      </span>
      <div role="group" aria-label={labels.timers[shared]}>
        {choices.map((choice) => {
          const text = choiceText(choice);
          const [act] = choice.acts;
          if (choice.what.kind !== 'timer' || act === undefined) return null;
          return (
            <Button
              key={choiceKey(choice)}
              data-row
              className={styles.verb}
              aria-label={nameOfChoice(choice, text, text.verbs[0]!)}
              onFocus={() => actions.select(selectionForChoice(choice))}
              onClick={() => onAct(choice, act)}
            >
              <Ring share={choice.what.share} />
              {labels.verb(text.verbs[0]!, choice.what.server)}
            </Button>
          );
        })}
      </div>
      <span className={styles.then}>
        <NarrationText parts={choiceText(chosen).then} />
      </span>
    </li>
  );
}

const R = 9;
const AROUND = 2 * Math.PI * R;

/** A timer's ring: what is left of it, from twelve o'clock on. */
const Ring = ({ share }: { share: number }) => (
  <svg className={styles.ring} width="26" height="26" viewBox="-13 -13 26 26" aria-hidden="true">
    <circle r={R} className={styles.spent} />
    <circle r={R} transform="rotate(-90)" strokeDasharray={`${share * AROUND} ${AROUND}`} />
  </svg>
);

/** A disk write under way. */
const Write = () => (
  <svg className={styles.write} width="26" height="26" viewBox="-13 -13 26 26" aria-hidden="true">
    <rect x="-11" y="-11" width="22" height="22" rx="3" />
    <path d="M0,-6v8M-4,-1.5l4,4 4,-4M-6,6.5h12" />
  </svg>
);
