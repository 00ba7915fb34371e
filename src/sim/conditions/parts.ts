/** What several conditions ask of an event, and the parameters they share. */
import type { CommandName } from '../commands/index.ts';
import { configurationAt } from '../../raft/core/configuration.ts';
import type { Configuration, Server, ServerId } from '../../raft/core/types.ts';
import type { CommandParam } from '../commands/params.ts';
import type { SimEvent } from '../state/types.ts';

/** A server, or any. */
export const SERVER = {
  name: 'server',
  type: 'target',
  label: 'Server',
  zero: 'any server',
} as const satisfies CommandParam;

/** No log of the page grows longer. */
export const INDEX = {
  name: 'index',
  type: 'integer',
  label: 'Index',
  min: 1,
  max: 1_000_000,
} as const satisfies CommandParam;

/** "S3", or for 0 what stands for any server. */
export const serverOrAny = (server: ServerId, any: string): string => (server === 0 ? any : `S${server}`);

export const isAt = ({ server }: SimEvent, wanted: ServerId): boolean => wanted === 0 || wanted === server;

/** One of these commands was carried out. */
export const executes = ({ command, refusal }: SimEvent, ...names: readonly CommandName[]): boolean =>
  command !== null && refusal === null && (names as readonly string[]).includes(command.name);

export const leads = (server: Server | null): boolean => server?.volatile.role.name === 'leader';

export const becomesLeader = ({ before, after }: SimEvent): boolean =>
  before !== after && !leads(before) && leads(after);

/** By the committed part of a leader's log, who the members were before this event and are now; null where it did not grow. */
export function committedConfigurationChange({
  before,
  uncompacted,
  after,
  options,
}: SimEvent): { readonly before: Configuration; readonly now: Configuration } | null {
  if (!leads(before) || after === null || after.volatile.commitIndex <= before!.volatile.commitIndex) return null;
  const { log } = (uncompacted ?? after).persistent;
  const membersAt = ({ volatile }: Server) => configurationAt(log, volatile.commitIndex, options);
  return { before: membersAt(before!), now: membersAt(after) };
}

/** Whether a number of the server's state reaches `value` in this event. */
export function reaches({ before, after }: SimEvent, value: number, of: (server: Server) => number): boolean {
  return before !== null && after !== null && of(before) < value && of(after) >= value;
}
