import { memo } from 'react';
import { useShallow } from 'zustand/shallow';
import { selectConflict } from '../../components/clients/client-status.ts';
import { selectShowsVerdicts } from '../../components/question/lesson-selectors.ts';
import { selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import { type State, useStore } from '../../store/index.ts';
import type { LogSideColumnProps } from './ConfigurationColumn.tsx';
import styles from './Logs.module.css';
import { logsText } from './text.ts';

/** Pixels of the column. */
export const STATE_MACHINE_COLUMN_WIDTH = 52;

/** Stores matter where answers are checked. Members and a broken property have the first claim to the column. */
export const selectShowsStateMachines = (state: State): boolean =>
  state.verdict.clients > 0 && state.violations.length === 0 && !selectHasMembershipChanged(state);

/** That of the wrong answer, else the last one that was asked for by hand. */
const selectKey = (state: State): string =>
  selectConflict(state)?.wrong.key ??
  String(state.run?.commands.findLast(({ args }) => 'key' in args)?.args['key'] ?? 'x');

/** `x=1`; '' where it is not known. A frame has only the first keys of a large store. */
export function storedValueText(state: State, id: number): string {
  const server = state.servers[id];
  if (!server || server.status === 'down' || (state.viewAs !== 0 && state.viewAs !== id)) return '';
  // What a store holds may be what a lesson asks.
  if (!selectShowsVerdicts(state)) return '';
  const key = selectKey(state);
  const pair = server.store.find(([name]) => name === key);
  return pair?.join('=') ?? (server.store.length === server.storeSize ? logsText.noValue(key) : '');
}

/** What each server would answer from its own store. The rows of the grid say it too. */
export const StateMachineColumn = memo(function StateMachineColumn({ ids, header, row }: LogSideColumnProps) {
  const texts = useStore(useShallow((state) => ids.map((id) => storedValueText(state, id))));
  return (
    <div className={styles.goesBy} style={{ width: STATE_MACHINE_COLUMN_WIDTH }} aria-hidden="true">
      <span style={{ height: header }}>{logsText.store}</span>
      {ids.map((id, i) => (
        <span key={id} style={{ height: row }}>
          <b className={styles.stored} style={{ maxWidth: STATE_MACHINE_COLUMN_WIDTH }}>
            {texts[i]}
          </b>
        </span>
      ))}
    </div>
  );
});
