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
  walk: 'Press [ and ] to step through these events.',
} as const;
const PAGE = 8;
type Verdict = FiringsQuery['verdict'];
const VERDICTS = (Object.keys(labels.verdict) as Verdict[]).map((value) => ({ value, label: labels.verdict[value] }));

/**
 * The answer tells of firings up to the present; who walks back among them wants to walk forward again, so those of the
 * same line of events that were told before stay.
 */
function useWalked(told: readonly EventRow[] | null | undefined, of: string): readonly EventRow[] | null | undefined {
  const [kept, setKept] = useState({ of, told, rows: told });
  if (kept.of === of && kept.told === told) return kept.rows;
  const before = kept.of === of ? (kept.rows ?? []) : [];
  const newest = told?.[0]?.id ?? -1;
  const later = before.filter((row) => row.id > newest);
  const next = { of, told, rows: told ? [...later, ...told] : before.length > 0 ? before : told };
  setKept(next);
  return next.rows;
}

/** Every time a rule acted or refused up to now, newest first; each leads to its moment. */
export function RuleFirings({ rule: { id, section, byConstruction }, refusals }: { rule: RuleRow; refusals: boolean }) {
  const list = useRef<HTMLUListElement>(null);
  const chosen = useStore((state) => (state.selection.kind === 'event' ? state.selection.event : -1));
  const [verdict, setVerdict] = useState<Verdict>('both');
  const [limit, setLimit] = useState(PAGE);
  const query = useMemo(
    () => (byConstruction ? null : { rule: id, verdict, before: Infinity, limit }),
    [byConstruction, id, verdict, limit],
  );
  const told = useWorkerQuery(actions.fetchRuleFirings, query);
  const rows = useWalked(told, `${useStore((state) => state.epoch)} ${id} ${verdict}`);

  // The panel may have been opened at this rule from elsewhere.
  useEffect(() => {
    list.current?.closest('[data-rule]')?.scrollIntoView({ block: 'start' });
  }, []);

  /** `[` walks to the firing before, `]` to the one after; from elsewhere both go to the newest. */
  const walk = (event: KeyboardEvent<HTMLElement>) => {
    const by = { '[': 1, ']': -1 }[event.key];
    if (by === undefined || !rows || rows.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    const here = rows.findIndex((row) => row.id === chosen);
    const next = rows[here === -1 ? 0 : here + by];
    if (next) actions.seekEvent(next.id);
    if (here + by >= rows.length - 1) setLimit(limit + PAGE);
  };

  return (
    <div className={styles.firings} onKeyDown={walk}>
      <PanelNote size="small">
        {labels.source(section)}. <SubscriptText text={byConstruction} />
      </PanelNote>
      {refusals && <ToggleGroup label={labels.verdicts} choices={VERDICTS} value={verdict} onChange={setVerdict} />}
      <ul ref={list} aria-label={labels.firings} onKeyDown={(event) => moveRovingFocus(event, 'button', 'vertical')}>
        {rows?.map((row) => {
          const fired = row.fired.filter((one) => one.rule === id);
          const shown = fired.find((one) => one.verdict === verdict) ?? fired[0];
          if (shown === undefined) return null;
          const sentence = ruleSentence(shown, row);
          return (
            <li key={row.id}>
              <MomentButton
                clock={formatClock(row.at)}
                mark={shown.verdict === 'refused' ? 'hollow' : 'solid'}
                aria-current={row.id === chosen || undefined}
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
      {told?.length === limit && <Button onClick={() => setLimit(limit + PAGE)}>{labels.older}</Button>}
      {rows && rows.length > 1 && <PanelNote size="small">{labels.walk}</PanelNote>}
    </div>
  );
}
