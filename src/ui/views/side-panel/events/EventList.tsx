import { memo, useEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { openRuleLabel } from '../../../components/text/rule-label.ts';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import {
  formatClock,
  plainText,
  ruleText,
  sentenceOf,
  type Sentence,
  type SentenceRule,
} from '../../../../narration/index.ts';
import type { RuleId } from '../../../../raft/catalog/index.ts';
import type { EventId } from '../../../../sim/state/types.ts';
import type { EventRow } from '../../../../history/describe/types.ts';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { actions, type EventListState } from '../../../store/index.ts';
import { MomentButton, TabScrollArea } from '../shared/parts.tsx';
import styles from './EventsTab.module.css';

const labels = {
  list: 'Events, newest first',
  times: (count: number) => `, ${count} times`,

  by: { you: 'you', cut: 'cut', lost: 'lost', slow: 'slow' },
  mark: { solid: '', hollow: 'Rejected: ', fault: 'Fault: ', act: '' },
} as const;
/** Older rows are asked for when so many pixels are left below. */
const NEAR_THE_END = 240;

interface ListProps {
  readonly feed: EventListState;
  /** The selected event, -1 for none. */
  readonly chosen: number;
}

/** A grid with one tab stop: up and down by line, left and right between a line and its rule. */
export function EventList({ feed, chosen }: ListProps) {
  const lines = useMemo(() => groupRepeatedEvents(feed.rows), [feed.rows]);
  const box = useRef<HTMLDivElement>(null);
  const [focused, setFocused] = useState<{ row: number; column: number }>({ row: -1, column: 0 });
  const hasOlder = feed.rows.length < feed.matching;
  const askOlder = () => {
    const { scrollTop, scrollHeight, clientHeight } = box.current!;
    if (hasOlder && scrollHeight - scrollTop - clientHeight < NEAR_THE_END) actions.showOlderEvents();
  };
  const oldest = feed.rows.at(-1)?.id ?? -1;
  useEffect(askOlder, [hasOlder, oldest]);

  const here = lines.findIndex(({ row }) => row.id === focused.row);
  const marked = lines.findIndex(({ events }) => events.includes(chosen));
  const stop = [here, marked, 0].find((index) => index !== -1)!;

  const move = (event: KeyboardEvent<HTMLElement>) => {
    const target = {
      ArrowDown: stop + 1,
      ArrowUp: stop - 1,
      Home: 0,
      End: lines.length - 1,
      PageDown: stop + 8,
      PageUp: stop - 8,
    }[event.key];
    const sideways = { ArrowLeft: 0, ArrowRight: 1 }[event.key];
    if (target === undefined && sideways === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const row = Math.min(lines.length - 1, Math.max(0, target ?? stop));
    const column = sideways ?? focused.column;
    setFocused({ row: lines[row]!.row.id, column });
    const cells = box.current!.querySelectorAll('[role=row]')[row]!.querySelectorAll<HTMLElement>('button');
    (cells[column] ?? cells[0])?.focus();
  };

  return (
    <TabScrollArea ref={box} onScroll={askOlder}>
      <div role="grid" aria-label={labels.list} aria-rowcount={hasOlder ? -1 : lines.length} onKeyDown={move}>
        {lines.map((line, index) => (
          <EventLine
            key={line.row.id}
            line={line}
            chosen={line.events.includes(chosen)}
            tabStop={index === stop}
            onFocus={setFocused}
          />
        ))}
      </div>
    </TabScrollArea>
  );
}

interface LineProps {
  readonly line: Line;
  readonly chosen: boolean;
  /** The one line of the list that Tab reaches. */
  readonly tabStop: boolean;
  readonly onFocus: (place: { row: number; column: number }) => void;
}

/** Lines are folded anew with every row; most of them say what they said before. */
function isSame(a: LineProps, b: LineProps): boolean {
  return (
    a.line.row === b.line.row &&
    a.line.events.length === b.line.events.length &&
    a.chosen === b.chosen &&
    a.tabStop === b.tabStop
  );
}

const EventLine = memo(function EventLine({ line, chosen, tabStop, onFocus }: LineProps) {
  const { row, sentence, events } = line;
  const rule = ruleText(sentence.rule);
  return (
    <div role="row" aria-selected={chosen} className={styles.line}>
      <div role="gridcell" className={styles.what}>
        <MomentButton
          clock={formatClock(row.at)}
          mark={sentence.mark}
          className={styles.choose}
          tabIndex={tabStop ? 0 : -1}
          aria-current={chosen || undefined}
          onFocus={() => onFocus({ row: row.id, column: 0 })}
          onClick={() => actions.seekEvent(row.id)}
        >
          <span className="visually-hidden">{labels.mark[sentence.mark]}</span>
          <b>
            <NarrationText parts={sentence.headline} />
            {events.length > 1 && labels.times(events.length)}
          </b>
          {sentence.reason.length > 0 && (
            <span className={styles.reason}>
              <NarrationText parts={sentence.reason} />
            </span>
          )}
          {rule && (
            <span className={styles.ruleName}>
              <SubscriptText text={rule.name} />
            </span>
          )}
        </MomentButton>
      </div>
      {sentence.rule !== '' && (
        <div role="gridcell" className={styles.chipCell}>
          {rule === undefined ? (
            <span className={styles.chip}>{by(sentence.rule)}</span>
          ) : (
            <button
              type="button"
              className={styles.rule}
              tabIndex={-1}
              title={rule.line}
              aria-label={openRuleLabel(sentence.rule as RuleId)}
              onFocus={() => onFocus({ row: row.id, column: 1 })}
              onClick={() => openRule(row.id, sentence.rule as RuleId)}
            >
              <span className={styles.chip}>{sentence.rule}</span>
            </button>
          )}
        </div>
      )}
    </div>
  );
}, isSame);

/** Rules lights up what the selected event did. */
function openRule(event: EventId, rule: RuleId): void {
  actions.select({ kind: 'event', event });
  actions.openRule(rule);
}

function by(rule: SentenceRule): string {
  return rule in labels.by ? labels.by[rule as keyof typeof labels.by] : rule;
}

/** Neighbours in the list that say the same are one line: "S7 sends heartbeats, 4 times". */
interface Line {
  /** The newest of the events that the line stands for. */
  readonly row: EventRow;
  readonly sentence: Sentence;
  /** The ids of all its events, newest first. */
  readonly events: readonly number[];
}

/** Rows and lines run from the newest to the oldest. */
export function groupRepeatedEvents(rows: readonly EventRow[]): readonly Line[] {
  const lines: { row: EventRow; sentence: Sentence; events: number[] }[] = [];
  let before = '';
  for (const row of rows) {
    const sentence = sentenceOf(row);
    const text = `${row.server} ${plainText(sentence.headline)}`;
    const last = lines.at(-1);
    if (last !== undefined && text === before) last.events.push(row.id);
    else lines.push({ row, sentence, events: [row.id] });
    before = text;
  }
  return lines;
}
