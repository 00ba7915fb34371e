import { lastIndex } from '../../../raft/core/log.ts';
import type { Index, Leader, ServerId, Term } from '../../../raft/core/types.ts';
import { nodeOf, type World } from '../../../sim/index.ts';
import { termOf } from './candidacy.ts';
import type { VerbContext, ScenarioVerb } from './define.ts';
import { deliverMessage, type InFlightMessage, finishWrites, messagesBetween, whyUnavailable } from './messages.ts';

/** Entries, or what the leader's snapshot has in place of them (SN-3). */
type Request = InFlightMessage<'AppendEntriesRequest' | 'InstallSnapshotRequest'>;

/** More refusals than a log may have entries: no script comes near. */
const MAX_EXCHANGES = 2000;

export const replicate: ScenarioVerb = {
  id: 'replicate',
  params: [
    { name: 'from', type: 'server', label: 'Leader' },
    { name: 'to', type: 'server', label: 'Follower' },
    { name: 'upto', type: 'index', label: 'Last index' },
  ],
  help: 'The leader sends AppendEntries and receives the reply, retrying after each rejection until the follower is up to date.',
  perform(stage, args) {
    const [from, to, upto] = [args['from'], args['to'], args['upto']] as [ServerId, ServerId, Index];
    return whyUnavailable(stage.world, from) || whyUnavailable(stage.world, to) || bringUpToDate(stage, from, to, upto);
  },
};

/** What is on its way already goes first; it is not enough where it does not tell the commitIndex of now. */
function bringUpToDate(stage: VerbContext, from: ServerId, to: ServerId, upto: Index): string {
  const commitIndex = nodeOf(stage.world, from).server.volatile.commitIndex;
  const term = termOf(stage.world, from);
  let told = false;
  for (let exchanges = 0; exchanges < MAX_EXCHANGES; exchanges++) {
    const leader = leadership(stage.world, from);
    const goesOn = termOf(stage.world, from) === term;
    // MC-9: a leader that has been removed steps down as soon as that is committed.
    if (leader === null && goesOn && exchanges > 0) return '';
    if (leader === null || !goesOn) return `S${from} is not a leader, so it cannot send entries.`;
    const last = lastIndex(nodeOf(stage.world, from).server.persistent.log);
    const target = upto === 0 ? last : Math.min(upto, last);
    const next = requests(stage.world, from, to, term).find((request) => lastOf(request) <= target);
    if (next === undefined && told && leader.matchIndex[to]! >= target) return '';
    const problem = next === undefined ? sendAgain(stage, from, to, target) : exchange(stage, next);
    if (problem !== '') return problem;
    told ||= next !== undefined && tells(next, commitIndex);
  }
  return `S${to} still rejects AppendEntries after ${MAX_EXCHANGES} messages.`;
}

/** The core sends to all at once, when its heartbeat timer runs out. */
function sendAgain(stage: VerbContext, from: ServerId, to: ServerId, target: Index): string {
  const problem = stage.command('heartbeat', { server: from }) || finishWrites(stage, from);
  if (problem !== '') return problem;
  const sent = requests(stage.world, from, to, termOf(stage.world, from)).at(-1);
  if (sent === undefined) return `S${from}’s messages do not reach S${to}.`;
  if (lastOf(sent) <= target) return '';
  if (sent.body.type === 'InstallSnapshotRequest') {
    return `S${from} has compacted its log through index ${lastOf(sent)}, so it cannot stop at index ${target}.`;
  }
  return `S${from} sends all entries through index ${lastOf(sent)} in one request. Lower “maxEntries” to send fewer.`;
}

/** There and back. */
function exchange(stage: VerbContext, request: Request): string {
  const { from, to } = request;
  const since = stage.world.nextMessage;
  const problem = deliverMessage(stage, request);
  if (problem !== '') return problem;
  const answer =
    messagesBetween(stage.world, 'AppendEntriesResponse', to, from, since)[0] ??
    messagesBetween(stage.world, 'InstallSnapshotResponse', to, from, since)[0];
  return answer === undefined ? `No reply from S${to} reaches S${from}.` : deliverMessage(stage, answer);
}

/** In the order of sending. */
const requests = (world: World, from: ServerId, to: ServerId, term: Term): Request[] =>
  [
    ...messagesBetween(world, 'AppendEntriesRequest', from, to),
    ...messagesBetween(world, 'InstallSnapshotRequest', from, to),
  ]
    .filter(({ body }) => body.term === term)
    .sort((a, b) => a.id - b.id);

const lastOf = ({ body }: Request): Index =>
  body.type === 'InstallSnapshotRequest' ? body.lastIncludedIndex : body.prevLogIndex + body.entries.length;

const tells = ({ body }: Request, commitIndex: Index): boolean =>
  body.type === 'AppendEntriesRequest' && body.leaderCommit >= commitIndex;

function leadership(world: World, server: ServerId): Leader | null {
  const { role } = nodeOf(world, server).server.volatile;
  return role.name === 'leader' ? role : null;
}
