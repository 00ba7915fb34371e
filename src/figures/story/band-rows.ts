/** The rows in which a whole round of routine messages is one band. */
import type { EventOutcomeOf } from '../../history/describe/outcome.ts';
import type { ServerId, Term } from '../../raft/core/types.ts';
import { messageTerm } from '../../sim/network/message-kind.ts';
import type { Envelope } from '../../sim/state/envelope.ts';
import { EventMark, type SimEvent } from '../../sim/state/types.ts';
import { denialOf, tallyTag } from './annotations.ts';
import type { DraftRow } from './draft-rows.ts';
import type { PlayedEvent } from './replay.ts';
import { type Change, isNews, type RowSource, type Sheet } from './sheet.ts';
import type { Band } from './types.ts';

const ROUND_KINDS = {
  RequestVote: { label: 'election', direction: 'toHub', topic: 'votes' },
  PreVote: { label: 'PreVote', direction: 'toHub', topic: 'votes' },
  AppendEntries: { label: 'replication', direction: 'fromHub', topic: 'entries' },
  ReadIndex: { label: 'ReadIndex', direction: 'fromHub', topic: 'other' },
} as const;

interface Round {
  readonly name: keyof typeof ROUND_KINDS;
  /** The candidate or the leader. */
  readonly hub: ServerId;
  readonly term: Term;
}

const keyOf = ({ name, hub, term }: Round): string => `${name} ${hub} ${term}`;

function bandOf({ name, hub, term }: Round): Band {
  const { label, direction, topic } = ROUND_KINDS[name];
  return { kind: 'band', label, hub, direction, ...(topic === 'votes' && { request: `${name}(term ${term})` }) };
}

/** These steps are about their round of AppendEntries, even if it changes nothing. */
const REPLICATING_STEPS: readonly string[] = ['replicate', 'read', 'retry'];

function roundWonIn({ marks, before, after, server: hub }: SimEvent): Round | null {
  if ((marks & EventMark.roleChange) === 0) return null;
  const [role, term] = [after!.volatile.role.name, after!.persistent.currentTerm];
  if (role === 'leader') return { name: 'RequestVote', hub, term };
  return role === 'candidate' && before!.volatile.role.name === 'preCandidate' ? { name: 'PreVote', hub, term } : null;
}

export class BandRows {
  /** The messages that no band can show, because their senders have changed since. */
  readonly strayMessages: Envelope[] = [];
  private readonly source: RowSource;
  private readonly sheet: Sheet;
  private readonly latestRows = new Map<string, DraftRow>();
  private readonly wonRounds: ReadonlySet<string>;

  constructor(source: RowSource, sheet: Sheet) {
    [this.source, this.sheet] = [source, sheet];
    this.wonRounds = new Set(source.replay.events.flatMap(({ event }) => roundWonIn(event) ?? []).map(keyOf));
  }

  startElection(change: Change, { what, term }: EventOutcomeOf<'startsElection' | 'startsPreVote'>): void {
    const round: Round = { name: what === 'startsPreVote' ? 'PreVote' : 'RequestVote', hub: change.event.server, term };
    const attempt = this.latestRows.get(keyOf({ ...round, term: term - 1 }));
    const isRetry =
      change.step?.name === 'elect' &&
      attempt !== undefined &&
      attempt === this.sheet.rows.at(-1) &&
      this.source.replay.events[attempt.firstEvent]!.step === change.step;
    const row = this.open(change, round);
    row.round!.soloNote = 'times out';
    row.round!.isRetry = isRetry;
    this.sheet.draw(row, { ...change, showsState: true });
  }

  /** While time passes by itself, a leader's writes share a band. */
  append(change: Change): void {
    const { server: hub, after } = change.event;
    const round: Round = { name: 'AppendEntries', hub, term: after!.persistent.currentTerm };
    const latest = this.latestRows.get(keyOf(round));
    const canJoin = latest && this.sheet.isOpenTo(latest, hub) && (latest.marks.size === 1 || change.isLive);
    const row = canJoin ? latest : this.open(change, round);
    row.round!.soloNote = 'appends';
    this.sheet.draw(row, change);
  }

  /** Draws the arrival of a message that has no arrow, if it matters. */
  receive(change: Change, message: Envelope): void {
    const { sheet } = this;
    const { event, step, isLive, outcomes, network } = change;
    const { from, to, body, sendEventId } = message;
    const round = this.roundOf(message);
    const [isAboutVotes, isWon] = [ROUND_KINDS[round.name].topic === 'votes', this.wonRounds.has(keyOf(round))];
    const latest = this.latestRows.get(keyOf(round));
    // A response must not seem to rest on a replica that came after it.
    const hasResponded = to !== round.hub && latest?.marks.get(round.hub)?.tags.has('value') === true;
    const canJoin =
      latest !== undefined &&
      !hasResponded &&
      this.keepsOrderOfSteps(latest, change) &&
      sheet.isOpenTo(latest, to) &&
      sheet.precedesLaterRows(latest, from, sendEventId);
    const tally = isAboutVotes && to === round.hub && !isWon ? tallyTag(event.after!, event) : [];
    // That a rival denies its vote goes without saying, unless the step is only about asking.
    const isRival = event.after!.volatile.role.name === 'candidate' && step?.name !== 'campaign';
    const isRequest = body.type.endsWith('Request');
    const takesPart = !isRequest
      ? canJoin && tally.length > 0
      : isAboutVotes
        ? canJoin || !(isLive || isRival)
        : !isLive && REPLICATING_STEPS.includes(step?.name ?? '');
    if (!isNews(change) && !takesPart) return;
    if (!canJoin && this.hasSenderChanged(message) && !this.source.emphasis.messages.has(message.id)) {
      if (!isNews(change)) return;
      this.strayMessages.push(message);
    }

    const row = canJoin ? latest : this.open(change, round);
    const [sender, shown] = [sheet.markOf(row, from), sheet.shownOf(from)];
    sender.server ??= shown.server;
    if (isAboutVotes) sender.state ??= shown.look;
    const [verb, reason] = denialOf(outcomes, event, this.source.replay) ?? ['', ''];
    // A band would otherwise claim that the replies arrive.
    const isMute = isRequest && network.cuts.some(([sender, receiver]) => sender === to && receiver === from);
    const answer = isMute ? 'can’t reply' : reason && (isWon ? verb : `${verb}: ${reason}`);
    // A new leader's no-op entry starts its first round of replication.
    const appendsNoop = isAboutVotes && change.showsLog && !this.source.conflict?.ringedEvents.includes(event.id);
    sheet.draw(row, {
      ...change,
      showsState: change.showsState || isAboutVotes,
      showsLog: change.showsLog && !appendsNoop,
      notes: [['denial', answer], ...change.notes],
      tags: [...tally, ...change.tags],
    });
    if (outcomes.some(({ what }) => what === 'learnsCommit'))
      row.marks.get(to)!.spareTag = ['commitIndex', `commitIndex = ${event.after!.volatile.commitIndex}`];
    if (appendsNoop) this.append({ ...change, showsState: false, notes: [], tags: [] });
  }

  /** A step's events never move above a row of an earlier step. */
  private keepsOrderOfSteps({ position }: DraftRow, { step }: PlayedEvent): boolean {
    const next = this.sheet.rows[position + 1];
    return step === null || next === undefined || this.source.replay.events[next.firstEvent]!.step === step;
  }

  private open(played: PlayedEvent, round: Round): DraftRow {
    const row = this.sheet.add(played, bandOf(round));
    row.round = { topic: ROUND_KINDS[round.name].topic, soloNote: '' };
    this.latestRows.set(keyOf(round), row);
    return row;
  }

  /** InstallSnapshot is part of replication too. A reply belongs to the round of its request. */
  private roundOf(message: Envelope): Round {
    const { from, to, body, sendEventId } = message;
    const name =
      (Object.keys(ROUND_KINDS) as Round['name'][]).find((kind) => body.type.startsWith(kind)) ?? 'AppendEntries';
    const isRequest = body.type.endsWith('Request');
    const request = isRequest ? message : (this.source.replay.events[sendEventId]!.event.envelope ?? message);
    return { name, hub: isRequest === (name !== 'ReadIndex') ? from : to, term: messageTerm(request) };
  }

  /** A candidate that has won since is still the hub of its election. */
  private hasSenderChanged({ from, sendEventId }: Envelope): boolean {
    const { role, term, status } = this.sheet.shownOf(from).look;
    const { after } = this.source.replay.events[sendEventId]!.event;
    return (
      status === 'down' ||
      after?.persistent.currentTerm !== term ||
      (role !== 'leader' && after.volatile.role.name !== role)
    );
  }
}
