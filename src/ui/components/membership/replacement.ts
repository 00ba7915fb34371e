/** MC-14: how far the replacement of a server is that was asked for last. */
import type { State } from '../../store/index.ts';

export interface ServerReplacement {
  readonly old: number;
  readonly fresh: number;
  readonly step: ReplacementStep;
  /** Who leads now has not been asked for what is left: the leader before crashed, or has given up. */
  readonly isDropped: boolean;
}
/** What it is at: the new server gets the log, becomes a member, then the old one leaves. */
export type ReplacementStep = 'catchesUp' | 'joins' | 'leaves' | 'done';

type Moment = Pick<State, 'run' | 'clock' | 'takenNow' | 'servers' | 'members'>;

/** Null while none was asked for, or something else since. */
export function currentReplacement(moment: Moment): ServerReplacement | null {
  const asked = lastAsked(moment);
  if (asked === null) return null;
  const { change, step } = moment.members;
  const isMember = (id: number): boolean => moment.servers[id]?.standing !== 'none';
  const at = (now: ReplacementStep): ServerReplacement => ({
    ...asked,
    step: now,
    isDropped: now !== 'done' && change === null && step === null,
  });
  if (!isMember(asked.fresh)) return at('catchesUp');
  if (isMember(asked.old)) return at(step?.now === 'new' ? 'joins' : 'leaves');
  return at(step === null ? 'done' : 'leaves');
}

/** New servers are named in turn, so the acts before say how the new one is called. */
function lastAsked({ run, clock, takenNow }: Moment): Pick<ServerReplacement, 'old' | 'fresh'> | null {
  let size = run?.options.servers ?? 0;
  let asked: Pick<ServerReplacement, 'old' | 'fresh'> | null = null;
  for (const { at, after, name, args } of run?.commands ?? []) {
    if (at > clock || (at === clock && after >= takenNow)) break;
    if (name === 'replaceServer') asked = { old: Number(args.server), fresh: ++size };
    if (name !== 'addServer' && name !== 'changeMembers') continue;
    asked = null;
    const wanted = [args.voters, args.learners].flatMap((ids) => (Array.isArray(ids) ? ids.map(Number) : []));
    size = name === 'addServer' ? size + 1 : Math.max(size, ...wanted);
  }
  return asked;
}

/**
 * MC-12: servers that were removed and run on without knowing it. They hear no leader any more, and by their own log they
 * may stand for election.
 */
export const unawareRemovedServers = ({ servers, members }: Pick<State, 'servers' | 'members'>): readonly number[] =>
  servers.flatMap((server) => {
    if (server?.standing !== 'none' || server.status === 'down' || server.role === 'leader') return [];
    const own = members.known[members.configurationByServer[server.id]!]?.configuration;
    return own?.voters.includes(server.id) || own?.outgoing.includes(server.id) ? [server.id] : [];
  });
