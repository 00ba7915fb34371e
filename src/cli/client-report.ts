/** Reports on the client history of a run. */
import { checkHistory, type LinearizabilityVerdict } from '../linearizability/index.ts';
import { clientHistory } from '../sim/clients/client-history.ts';
import type { SimOperation } from '../sim/state/operation.ts';
import { readModeOf } from '../sim/settings/read-modes.ts';
import { plural, pluralize } from '../sim/util/english.ts';
import type { World } from '../sim/index.ts';
import { clientCommandText } from '../sim/state/state-machine.ts';
import { timeText } from './summary.ts';

const MAX_SHOWN = 10;

export const VERDICT_LABELS: Readonly<Record<LinearizabilityVerdict['kind'], string>> = {
  linearizable: 'linearizable',
  notLinearizable: 'not linearizable',
  undecided: 'linearizability undecided',
};

interface Checked {
  readonly operations: readonly SimOperation[];
  readonly verdict: LinearizabilityVerdict;
}

/** Returns null if no client read or retried, because the five safety properties are then sufficient. */
export function checkClients(world: World): Checked | null {
  const { operations, recorded } = clientHistory(world);
  if (!operations.some(({ way, retries }) => way !== null || retries > 0)) return null;
  return { operations, verdict: checkHistory(recorded) };
}

export function clientLines(world: World): string[] {
  const checked = checkClients(world);
  if (checked === null) return [];
  const { operations, verdict } = checked;
  const reads = operations.filter(({ way }) => way !== null).length;
  const unanswered = operations.filter(({ outcome }) => outcome !== 'done').length;
  const size = `${pluralize(operations.length - reads, 'write', 'writes')}, ${pluralize(reads, 'read', 'reads')}, ${unanswered} without a result`;
  const head = `Clients: ${VERDICT_LABELS[verdict.kind]} (${size})`;
  if (verdict.kind !== 'notLinearizable') return [head];
  const conflict = verdict.conflict.operations.flatMap((i) => operations[i] ?? []);
  const subject =
    conflict.length > MAX_SHOWN
      ? `these ${conflict.length} operations (only the last ${MAX_SHOWN} are shown)`
      : plural(conflict.length, 'this operation', 'these operations');
  return [
    head,
    `  No sequential order explains ${subject}:`,
    ...conflict.slice(-MAX_SHOWN).map((operation) => `  ${operationText(operation)}`),
  ];
}

function operationText(operation: SimOperation): string {
  const { client, command, way, invokedAt, returnedAt, asked, retries, result, remark } = operation;
  const call = way === null ? `sends ${clientCommandText(command)}` : `reads ${command['key']} ${readModeOf(way).how}`;
  const retryText = retries === 0 ? '' : ` and retries ${retries === 1 ? 'once' : `${retries} times`}`;
  const value = remark === 'noValue' ? 'no value' : `“${result}”`;
  const response = command['op'] === 'set' ? 'confirms the write' : `returns ${value}`;
  return `${timeText(invokedAt)} to ${timeText(returnedAt)}: C${client} ${call}${retryText}; S${asked} ${response}`;
}
