/** Whether a line has a history worth checking and drawing. It goes by the run, so that rows are there before they fill. */
import type { CommandArgs } from '../../sim/commands/params.ts';
import type { History } from '../record/history.ts';
import { CLIENT, type Run } from '../../sim/state/types.ts';

const counted = new WeakMap<Run, number>();

/** How many clients take part in the line; 0 where one of them only writes, and nothing is sent twice. */
export function countClientsToCheck({ end: { run }, timeline }: History): number {
  const count = counted.get(run) ?? clientsIn(run);
  counted.set(run, count);
  const { items } = timeline.marks.command;
  return count || Number(items.some(({ name, message }) => name === 'duplicate' && message?.from === CLIENT));
}

function clientsIn({ options, commands }: Run): number {
  let count = Math.max(...Object.entries(options.dials).map(([dial, value]) => clientsImpliedBy({ dial, value })));
  for (const { name, args } of commands) count = Math.max(count, clientsImpliedBy(args), Number(name === 'read'));
  return count;
}

function clientsImpliedBy({ client = 0, dial, value }: CommandArgs): number {
  const highest = Number(dial === 'clients' ? value : client);
  return highest > 1 ? highest : Number((dial === 'readRate' || dial === 'retries') && value !== 0);
}
