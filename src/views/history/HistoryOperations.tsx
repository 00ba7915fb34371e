import { type ReactNode, useState } from 'react';
import { LegendItems } from '../../components/bars/BarLegend.tsx';
import { Button, type Choice, ToggleGroup } from '../../design/controls/index.ts';
import type { Excerpt, ExcerptQuery, HistorySummary } from '../../store/history/index.ts';
import { HistoryChart } from './HistoryChart.tsx';
import { HistoryTable } from './HistoryTable.tsx';
import { words } from './words.ts';
import styles from './History.module.css';

interface Props {
  readonly summary: HistorySummary;
  readonly excerpt: Excerpt;
  readonly onQuery: (query: ExcerptQuery) => void;
}

const SCOPES: readonly Choice<Excerpt['scope']>[] = [
  { value: 'conflict', label: words.scopes.conflict },
  { value: 'all', label: words.scopes.all },
];

/** One part of a checked history as a chart and a table, with the controls that choose the part. */
export function HistoryOperations({ summary, excerpt, onQuery }: Props): ReactNode {
  const { scope, key, previous, next } = excerpt;
  const { keys, conflictSize, failedKey } = summary;
  const hasKeys = keys.length > 1 && scope === 'all';
  const hasParts = previous !== null || next !== null;
  return (
    <>
      {(conflictSize > 0 || hasKeys || hasParts) && (
        <div className={styles.toolbar}>
          {conflictSize > 0 && (
            <ToggleGroup
              label={words.scope}
              choices={SCOPES}
              value={scope}
              onChange={(value) => onQuery({ scope: value, key: failedKey, start: null })}
            />
          )}
          {hasKeys && (
            <label>
              {words.key}
              <select
                value={key === null ? -1 : keys.indexOf(key)}
                onChange={({ currentTarget }) =>
                  onQuery({ scope, key: keys[Number(currentTarget.value)] ?? null, start: null })
                }
              >
                <option value={-1}>{words.allKeys}</option>
                {keys.map((name, i) => (
                  <option key={name} value={i}>
                    {name}
                  </option>
                ))}
              </select>
            </label>
          )}
          <span role="status">{hasParts && words.range(excerpt)}</span>
          {hasParts && (
            <div className={styles.pager}>
              <Button unavailable={previous === null} onClick={() => onQuery({ scope, key, start: previous })}>
                {words.previous}
              </Button>
              <Button unavailable={next === null} onClick={() => onQuery({ scope, key, start: next })}>
                {words.next}
              </Button>
            </div>
          )}
        </div>
      )}
      {/* Each part starts with its own selection and scroll position. */}
      <Part key={JSON.stringify([scope, key, excerpt.start])} summary={summary} excerpt={excerpt} />
    </>
  );
}

function Part({ summary: { verdict, conflictSize }, excerpt: { operations } }: Omit<Props, 'onQuery'>): ReactNode {
  const [selected, setSelected] = useState<number | null>(null);
  const lastInConflict = operations.find(({ conflictNumber }) => conflictNumber > 0 && conflictNumber === conflictSize);
  const shared = {
    operations,
    conflictSize,
    selected,
    revealed: selected ?? lastInConflict?.id ?? null,
    onSelect: setSelected,
  };
  return (
    <>
      <HistoryChart {...shared} />
      <div className={styles.legend}>
        <LegendItems hasPoints={verdict === 'linearizable'} hasConflict={conflictSize > 0} inRow />
        <span>{words.axis}</span>
      </div>
      <HistoryTable {...shared} isOrdered={verdict === 'linearizable'} />
    </>
  );
}
