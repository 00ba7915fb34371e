/** The progress of the most recently requested server replacement (MC-14). */
import type { State } from '../../store/index.ts';

export interface ServerReplacement {
  readonly old: number;
  readonly added: number;
  readonly step: ReplacementStep;
  /**
   * Whether no leader is carrying out the remaining steps, because the leader that got the request crashed or gave up.
   */
  readonly isDropped: boolean;
}
/** The current step: the new server catches up, then it joins, and then the old server is removed. */
export type ReplacementStep = 'catchesUp' | 'joins' | 'leaves' | 'done';

type ReplacementState = Pick<State, 'run' | 'clock' | 'eventsAtNow' | 'servers' | 'members'>;

/** Returns null if no replacement has been requested, or if another membership change has been requested since. */
export function currentReplacement(state: ReplacementState): ServerReplacement | null {
  const request = lastRequest(state);
  if (request === null) return null;
  // `change` is the leader's unfinished request, and `step.now` names the configuration that currently makes decisions.
  const { change, step } = state.members;
  // `standing` is a server's membership status, and 'none' means that it is not a member.
  const isMember = (id: number): boolean => state.servers[id]?.standing !== 'none';
  const atStep = (currentStep: ReplacementStep): ServerReplacement => ({
    ...request,
    step: currentStep,
    isDropped: currentStep !== 'done' && change === null && step === null,
  });
  if (!isMember(request.added)) return atStep('catchesUp');
  if (isMember(request.old)) return atStep(step?.now === 'new' ? 'joins' : 'leaves');
  return atStep(step === null ? 'done' : 'leaves');
}

/**
 * Finds the latest replacement command. New servers are numbered consecutively, so the earlier commands determine the
 * new server's id.
 */
function lastRequest({
  run,
  clock,
  eventsAtNow: eventsAtCurrentTime,
}: ReplacementState): Pick<ServerReplacement, 'old' | 'added'> | null {
  let serverCount = run?.options.servers ?? 0;
  let request: Pick<ServerReplacement, 'old' | 'added'> | null = null;
  for (const { at, after: eventsBeforeCommand, name, args } of run?.commands ?? []) {
    if (at > clock || (at === clock && eventsBeforeCommand >= eventsAtCurrentTime)) break;
    if (name === 'replaceServer') request = { old: Number(args.server), added: ++serverCount };
    if (name !== 'addServer' && name !== 'changeMembers') continue;
    request = null;
    const requestedIds = [args.voters, args.learners].flatMap((ids) => (Array.isArray(ids) ? ids.map(Number) : []));
    serverCount = name === 'addServer' ? serverCount + 1 : Math.max(serverCount, ...requestedIds);
  }
  return request;
}

/**
 * Returns the running servers that were removed but don't know it (MC-12). They get no more heartbeats, and their own
 * logs still list them as voters, so they may start elections.
 */
export const unawareRemovedServers = ({ servers, members }: Pick<State, 'servers' | 'members'>): readonly number[] =>
  servers.flatMap((server) => {
    if (server?.standing !== 'none' || server.status === 'down' || server.role === 'leader') return [];
    const ownConfiguration = members.known[members.configurationByServer[server.id]!]?.configuration;
    return ownConfiguration?.voters.includes(server.id) || ownConfiguration?.outgoing.includes(server.id)
      ? [server.id]
      : [];
  });
