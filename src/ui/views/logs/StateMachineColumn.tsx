import { memo } from 'react';
import { useShallow } from 'zustand/shallow';
import { selectLinearizabilityConflict } from '../../components/clients/client-status.ts';
import { selectShowsVerdicts } from '../../components/question/lesson-selectors.ts';
import { selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import { type State, useStore } from '../../store/index.ts';
import type { LogSideColumnProps } from './ConfigurationColumn.tsx';
import styles from './Logs.module.css';
import { logsText } from './text.ts';

/** In pixels. */
export const STATE_MACHINE_COLUMN_WIDTH = 52;

/**
 * Whether to show the state machine column. It matters only when client responses are checked, and
 * the columns for configurations and safety violations take priority.
 */
export const selectShowsStateMachines = (state: State): boolean =>
  state.clientVerdict.clientCount > 0 && state.violations.length === 0 && !selectHasMembershipChanged(state);

/** Returns the key to show: the key of a linearizability violation, or otherwise the last key in a manual command. */
const selectKey = (state: State): string =>
  selectLinearizabilityConflict(state)?.offendingOperation.key ??
  String(state.run?.commands.findLast(({ args }) => 'key' in args)?.args['key'] ?? 'x');

/**
 * Returns a server's value for the shown key, such as `x=1`, or '' if it is unknown. A frame contains only the first
 * keys of a large store.
 */
export function storedValueText(state: State, id: number): string {
  const server = state.servers[id];
  if (!server || server.status === 'down' || (state.viewAsServer !== 0 && state.viewAsServer !== id)) return '';
  // The value could give away the answer to a lesson question.
  if (!selectShowsVerdicts(state)) return '';
  const key = selectKey(state);
  // `store` has the key-value pairs that the worker sent, and `storeSize` is the total number of keys.
  const pair = server.store.find(([name]) => name === key);
  return pair?.join('=') ?? (server.store.length === server.storeSize ? logsText.noValue(key) : '');
}

/**
 * Shows the value in each server's state machine. Screen readers get the same information from the grid's row headers.
 */
export const StateMachineColumn = memo(function StateMachineColumn({
  serverIds,
  headerHeight,
  rowHeight,
}: LogSideColumnProps) {
  const texts = useStore(useShallow((state) => serverIds.map((id) => storedValueText(state, id))));
  return (
    <div className={styles.sideColumn} style={{ width: STATE_MACHINE_COLUMN_WIDTH }} aria-hidden="true">
      <span style={{ height: headerHeight }}>{logsText.stateMachineColumn}</span>
      {serverIds.map((id, i) => (
        <span key={id} style={{ height: rowHeight }}>
          <b className={styles.stored} style={{ maxWidth: STATE_MACHINE_COLUMN_WIDTH }}>
            {texts[i]}
          </b>
        </span>
      ))}
    </div>
  );
});
