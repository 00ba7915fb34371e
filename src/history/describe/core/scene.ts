/** One event as the rules met it, and ways to read it. */
import { receiversOf } from '../../../raft/core/configuration.ts';
import type { Facts, Fired } from '../../../raft/core/reports.ts';
import { lastIndex, type Log } from '../../../raft/core/log.ts';
import { isCatchUpStep } from '../../../raft/membership/catch-up.ts';
import { configurationStepOf } from '../../../raft/membership/changes.ts';
import { roundsOf } from '../../../raft/replication/heartbeat-rounds.ts';
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { Index, Leader, Options, Server, ServerId } from '../../../raft/core/types.ts';
import type { Envelope } from '../../../sim/state/envelope.ts';
import type { Happening } from '../happening.ts';
import type { RunCommand, SimEvent } from '../../../sim/state/types.ts';

export interface EventScene {
  readonly before: Server;
  readonly after: Server;
  /** As in `SimEvent`. */
  readonly uncompacted: Server | null;
  readonly envelope: Envelope | null;
  readonly command: RunCommand | null;
  /** Where a disk write was finished: the last index of the log on disk; else 0. */
  readonly written: Index;
  readonly fired: readonly Fired[];
  readonly happenings: readonly Happening[];
  readonly options: Options;
}

export type FactReader = (scene: EventScene, reported: Facts) => Facts | undefined;
type Body<Type extends Envelope['body']['type']> = Extract<Envelope['body'], { type: Type }>;

/** What a rule has reported; `undefined` where it was not asked. */
export const reportOf = ({ fired }: Pick<EventScene, 'fired'>, rule: RuleId): Fired | undefined =>
  fired.find((one) => one.rule === rule);
export const didRuleAct = (scene: Pick<EventScene, 'fired'>, rule: RuleId): boolean =>
  reportOf(scene, rule)?.verdict === 'acted';

/** The log in which an entry that was committed in the event is still to be seen: a snapshot may have taken it at once. */
export const logContainingIndex = ({ after, uncompacted }: EventScene, index: Index): Log =>
  (index < after.persistent.log.base.index && uncompacted !== null ? uncompacted : after).persistent.log;

export const leaderRoleIn = ({ volatile }: Server): Leader | null =>
  volatile.role.name === 'leader' ? volatile.role : null;

/** To whom a leader has sent something: to all, or to the one that has answered or is to take over. */
export function recipientsOf(
  {
    before,
    after,
    envelope,
    command,
    fired,
    options,
  }: Pick<SimEvent, 'before' | 'after' | 'envelope' | 'command' | 'fired' | 'options'>,
  leader: Leader,
): readonly ServerId[] {
  if (command?.name === 'transfer') return [Number(command.args['to'])];
  const answers = envelope?.body.type === 'AppendEntriesResponse' || envelope?.body.type === 'InstallSnapshotResponse';
  // What changes the members, or begins to, concerns others than the one that has answered.
  const concernsMore = fired.some((report) => configurationStepOf(report) !== undefined || isCatchUpStep(report));
  const beginsRound = roundsOf(after!).round > roundsOf(before!).round;
  return answers && !concernsMore && !beginsRound
    ? [envelope.from]
    : receiversOf(after!, leader, options).filter((id) => id !== after!.id);
}

/** Of a message of one kind; nothing where something else happened. */
export function onMessage<Type extends Envelope['body']['type']>(
  type: Type,
  read: (body: Body<Type>, scene: EventScene, reported: Facts) => Facts | undefined,
): FactReader {
  return (scene, reported) =>
    scene.envelope?.body.type === type ? read(scene.envelope.body as Body<Type>, scene, reported) : undefined;
}

export const onRequestVote = (
  read: (request: Body<'RequestVoteRequest'>, scene: EventScene) => Facts | undefined,
): FactReader => onMessage('RequestVoteRequest', read);

export const onAppendEntries = (
  read: (request: Body<'AppendEntriesRequest'>, scene: EventScene) => Facts | undefined,
): FactReader => onMessage('AppendEntriesRequest', read);

/** Who has sent the message. */
export const senderFactReader: (name: string) => FactReader =
  (name) =>
  ({ envelope }) =>
    envelope === null ? undefined : { [name]: envelope.from };

/** The entry that a leader has just put at the end of its log. */
export function newestEntry({ after }: EventScene): Facts {
  const { log, currentTerm } = after.persistent;
  return { index: lastIndex(log), term: currentTerm };
}
