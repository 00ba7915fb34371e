/** What happened in a scenario as lines of text, for the golden files: what, to whom, what changed, by which rules. */
import type { Server } from '../../../raft/index.ts';
import type { Fired } from '../../../raft/core/reports.ts';
import type { Entry } from '../../../raft/core/log.ts';
import { clientOfEnvelope, type Envelope } from '../../../sim/state/envelope.ts';
import { eventsFrom, type History } from '../../../history/index.ts';
import { type ArgValue, type SimEvent, toArray } from '../../../sim/index.ts';
import { configurationText } from '../../../sim/analysis/configuration.ts';
import { logTermsText } from '../expectations/helpers.ts';
import type { ScenarioResult } from '../types.ts';

export function transcript({ result, history }: { result: ScenarioResult; history: History }): string {
  const lines: string[] = [];
  const violations = toArray(history.world.violations);
  const story = result.story.slice();
  const tell = (events: number) => {
    while (story.length > 0 && story[0]!.moment.events <= events) {
      const { note, question } = story.shift()!;
      if (note !== '') lines.push(`# ${note}`);
      if (question !== null) lines.push(`? ${question.text}`);
    }
  };
  for (const event of eventsFrom(history, 0)) {
    tell(event.id);
    const broken = violations.filter((violation) => violation.event === event.id).map(({ check }) => `!! ${check}`);
    const parts = [what(event), changed(event), event.fired.map(rule).join(', '), ...broken];
    lines.push(`${ms(event.at)}  ${parts.filter((part) => part !== '').join('  | ')}`);
  }
  tell(Infinity);
  return lines.join('\n');
}

const ms = (time: number): string => (time / 1000).toFixed(3).padStart(9);
const named = (server: number): string => (server === 0 ? 'client' : `S${server}`);

function what(event: SimEvent): string {
  const { kind, server, timer, command, envelope, refusal, lost } = event;
  const message = envelope === null ? '' : `m${envelope.id} ${route(envelope)} ${body(envelope)}`;
  const gone = lost === null ? '' : ` lost (${lost})`;
  if (command !== null) {
    const args = Object.entries(command.args).map(([name, value]) => `${name}=${text(value)}`);
    const shown = message === '' ? [command.name, ...args].join(' ') : `${command.name} ${message}`;
    return `do ${shown}${gone}${refusal === null ? '' : ` refused (${refusal.reason})`}`;
  }
  if (message !== '') return `${message}${gone}`;
  return kind === 'timeout' ? `${named(server)} ${timer} timeout` : `${named(server)} ${kind}`;
}

const text = (value: ArgValue): string =>
  typeof value === 'object'
    ? value.map((side) => (typeof side === 'object' ? side.join(',') : side)).join('|')
    : String(value);

function route(envelope: Envelope): string {
  const client = clientOfEnvelope(envelope);
  return [envelope.from, envelope.to].map((end) => (end === 0 && client > 1 ? `C${client}` : named(end))).join('->');
}

function body({ body }: Envelope): string {
  switch (body.type) {
    case 'RequestVoteRequest':
      return `RequestVote T${body.term} last ${body.lastLogIndex}:${body.lastLogTerm}`;
    case 'RequestVoteResponse':
      return `${body.voteGranted ? 'yes' : 'no'} T${body.term}`;
    case 'AppendEntriesRequest':
      return `AppendEntries T${body.term} prev ${body.prevLogIndex}:${body.prevLogTerm} [${body.entries.map(entry).join(' ')}] commit ${body.leaderCommit}`;
    case 'AppendEntriesResponse':
      return body.success ? `stored ${body.matchIndex} T${body.term}` : `refused ${body.prevLogIndex} T${body.term}`;
    case 'InstallSnapshotRequest':
      return `InstallSnapshot T${body.term} last ${body.lastIncludedIndex}:${body.lastIncludedTerm} from ${body.offset}${body.done ? ', done' : ''}`;
    case 'InstallSnapshotResponse':
      return `${body.installed ? 'installed' : `has ${body.received}`} T${body.term}`;
    case 'PreVoteRequest':
      return `PreVote T${body.term} last ${body.lastLogIndex}:${body.lastLogTerm}`;
    case 'PreVoteResponse':
      return `${body.voteGranted ? 'would' : 'would not'} T${body.term}`;
    case 'ReadIndexRequest':
      return `ReadIndex T${body.term}`;
    case 'ReadIndexResponse':
      return `readIndex ${body.success ? body.readIndex : 'refused'} T${body.term}`;
    case 'TimeoutNowRequest':
      return `TimeoutNow T${body.term}`;
    case 'ClientRequest':
      return Object.values(body.command).join(' ');
    case 'ClientAnswer':
      return [body.answer.status, body.answer.status === 'read' && body.result, body.remark].filter(Boolean).join(' ');
  }
}

const entry = ({ index, term, payload }: Entry): string =>
  payload.kind === 'configuration'
    ? `${index}:${term} ${configurationText(payload.configuration)}`
    : `${index}:${term}`;

/** The state after it, as far as it is not the one before. */
function changed({ server, before, after }: SimEvent): string {
  if (before === null || after === null || before === after) return '';
  const [old, now] = [facts(before), facts(after)];
  const news = now.filter((fact, i) => fact !== old[i]);
  return news.length === 0 ? '' : `${named(server)}: ${news.join(', ')}`;
}

function facts({ persistent, volatile }: Server): string[] {
  const { currentTerm, votedFor, log } = persistent;
  return [
    `T${currentTerm}`,
    volatile.role.name,
    `voted ${votedFor === 0 ? 'nobody' : named(votedFor)}`,
    `log ${log.base.index === 0 ? '' : `after ${log.base.index}: `}${logTermsText(log) || 'empty'}`,
    `commit ${volatile.commitIndex}`,
    `applied ${volatile.lastApplied}`,
  ];
}

const rule = ({ rule, verdict }: Fired): string => (verdict === 'acted' ? rule : `${rule} refuses`);
