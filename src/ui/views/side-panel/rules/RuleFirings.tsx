import { useEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { Button, moveRovingFocus, ToggleGroup } from '../../../kit/controls/index.ts';
import { ruleSentence, formatClock, plainText, type RuleRow } from '../../../../narration/index.ts';
import type { EventRow } from '../../../../history/describe/types.ts';
import { actions, useStore, type FiringsQuery } from '../../../store/index.ts';
import { MomentButton, PanelNote } from '../shared/parts.tsx';
import styles from './RulesTab.module.css';

const labels = {
  source: (section: string) => `Source: ${section}`,
  firings: 'Times this rule fired, newest first',
  verdicts: 'Filter by outcome',
  verdict: { both: 'All', acted: 'Allowed', refused: 'Rejected' },
  none: 'This rule hasn’t fired yet.',
  older: 'Show older',
  stepHint: 'Press [ and ] to step through these events.',
} as const;
const PAGE = 8;
type Verdict = FiringsQuery['verdict'];
const VERDICTS = (Object.keys(labels.verdict) as Verdict[]).map((value) => ({ value, label: labels.verdict[value] }));

/**
 * Adds previously fetched later firings to the worker's result, which ends at the current time. That lets a user who
 * steps back through the list step forward again. The extra rows are dropped when `listKey` changes.
 */
function useRetainedFirings(
  fetched: readonly EventRow[] | null | undefined,
  listKey: string,
): readonly EventRow[] | null | undefined {
  const [kept, setKept] = useState({ listKey, fetched, rows: fetched });
  if (kept.listKey === listKey && kept.fetched === fetched) return kept.rows;
  const previousRows = kept.listKey === listKey ? (kept.rows ?? []) : [];
  const newest = fetched?.[0]?.id ?? -1;
  const later = previousRows.filter((row) => row.id > newest);
  const next = {
    listKey,
    fetched,
    rows: fetched ? [...later, ...fetched] : previousRows.length > 0 ? previousRows : fetched,
  };
  setKept(next);
  return next.rows;
}

/** Lists the events in which a rule fired, newest first. Clicking one seeks to it. */
export function RuleFirings({
  rule: { id, section, byConstruction },
  hasRejections,
}: {
  rule: RuleRow;
  hasRejections: boolean;
}) {
  const list = useRef<HTMLUListElement>(null);
  const selectedEvent = useStore((state) => (state.selection.kind === 'event' ? state.selection.event : -1));
  const [verdict, setVerdict] = useState<Verdict>('both');
  const [limit, setLimit] = useState(PAGE);
  const query = useMemo(
    () => (byConstruction ? null : { rule: id, verdict, before: Infinity, limit }),
    [byConstruction, id, verdict, limit],
  );
  const fetched = useWorkerQuery(actions.fetchRuleFirings, query);
  const rows = useRetainedFirings(fetched, `${useStore((state) => state.epoch)} ${id} ${verdict}`);

  // Another view may have opened the tab at this rule, so scroll to it.
  useEffect(() => {
    list.current?.closest('[data-rule]')?.scrollIntoView({ block: 'start' });
  }, []);

  /** `[` goes to the previous firing and `]` to the next. If no firing is selected, both go to the newest. */
  const stepThrough = (event: KeyboardEvent<HTMLElement>) => {
    const offset = { '[': 1, ']': -1 }[event.key];
    if (offset === undefined || !rows || rows.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    const current = rows.findIndex((row) => row.id === selectedEvent);
    const next = rows[current === -1 ? 0 : current + offset];
    if (next) actions.seekEvent(next.id);
    if (current + offset >= rows.length - 1) setLimit(limit + PAGE);
  };

  return (
    <div className={styles.firings} onKeyDown={stepThrough}>
      <PanelNote size="small">
        {labels.source(section)}. <SubscriptText text={byConstruction} />
      </PanelNote>
      {hasRejections && (
        <ToggleGroup label={labels.verdicts} choices={VERDICTS} value={verdict} onChange={setVerdict} />
      )}
      <ul ref={list} aria-label={labels.firings} onKeyDown={(event) => moveRovingFocus(event, 'button', 'vertical')}>
        {rows?.map((row) => {
          const fired = row.fired.filter((firing) => firing.rule === id);
          const shown = fired.find((firing) => firing.verdict === verdict) ?? fired[0];
          if (shown === undefined) return null;
          const sentence = ruleSentence(shown, row);
          return (
            <li key={row.id}>
              <MomentButton
                clock={formatClock(row.at)}
                mark={shown.verdict === 'refused' ? 'hollow' : 'solid'}
                aria-current={row.id === selectedEvent || undefined}
                aria-label={`${formatClock(row.at)} s: ${plainText(sentence)}`}
                onClick={() => actions.seekEvent(row.id)}
              >
                <NarrationText parts={sentence} />
              </MomentButton>
            </li>
          );
        })}
      </ul>
      {rows?.length === 0 && !byConstruction && <PanelNote size="small">{labels.none}</PanelNote>}
      {fetched?.length === limit && <Button onClick={() => setLimit(limit + PAGE)}>{labels.older}</Button>}
      {rows && rows.length > 1 && <PanelNote size="small">{labels.stepHint}</PanelNote>}
    </div>
  );
}
