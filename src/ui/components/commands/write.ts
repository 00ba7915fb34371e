/** Sends a client write without asking for its options. */
import { leaderOf } from '../../../narration/index.ts';
import { actions, ANY_SERVER, selectRecordsSteps, type State, useStore } from '../../store/index.ts';
import { showRejection } from './show-rejection.ts';

/** Numbers the writes of a run, so that a lost entry doesn't look like the one that replaced it. */
export function selectNextWriteValue({ run }: State): string {
  const values = (run?.commands ?? []).flatMap(({ name, args }) =>
    name === 'write' && args.op === 'set' ? [args.value] : [],
  );
  let value = values.length + 1;
  while (values.includes(String(value))) value++;
  return String(value);
}

/** A selected leader gets the write even if it is stale. */
function selectWriteTarget(state: State): number {
  const selected = state.selection.kind === 'server' ? state.servers[state.selection.server] : undefined;
  return (selected?.role === 'leader' && selected.status !== 'down' ? selected : leaderOf(state))?.id ?? ANY_SERVER;
}

let previousWrite: Promise<unknown> = Promise.resolve();

/** Writes the next value to x, from the selected client or the first one. `server` defaults to the leader. */
export function sendWrite(server?: number): void {
  const state = useStore.getState();
  const client = state.selection.kind === 'client' ? state.selection.client : 1;
  const target = server ?? selectWriteTarget(state);
  // Each write waits until the previous one is in the run, so that quick clicks get different values. A step chooses
  // its own value and client.
  const send = (): Promise<string> =>
    actions.command('write', {
      target,
      ...(!selectRecordsSteps(state) && { client, value: selectNextWriteValue(useStore.getState()) }),
    });
  previousWrite = previousWrite.then(send, send).then(showRejection);
}
