/** Takes the step of an event again with the published rules: the plain way to find out that a rule was not obeyed. */
import { lastIndex, type Log, rules, step } from '../../raft/index.ts';
import { sameEntry } from '../../raft/core/log.ts';
import type { Effect, Input, Options, Server, Step } from '../../raft/core/types.ts';
import { EventMark, type SimEvent } from '../../sim/state/types.ts';

/** Whether the rules in force made another step of it than the published ones make; null where it was no single step. */
export function deviatesFromStandardRules(event: SimEvent): boolean | null {
  const input = inputOf(event);
  if (input === null || event.before === null || event.uncompacted !== null) return null;
  const taken = retake(event, input, event.options);
  const published = retake(event, input, { ...event.options, rules });
  return !sameServer(taken.at(-1)!.server, published.at(-1)!.server) || said(taken) !== said(published);
}

/** What the server was given; null where it was given nothing. */
function inputOf({ kind, command, refusal, lost, marks, timer, envelope, written, after }: SimEvent): Input | null {
  if (refusal !== null || lost !== null || (marks & EventMark.waits) !== 0) return null;
  if (kind === 'boot') return { type: 'start' };
  if (command?.name === 'restart') return { type: 'restart' };
  if (timer !== null) return { type: 'timeout', timer };
  if (written > 0) return { type: 'written', write: after!.volatile.writes.written, lastIndex: written };
  if (envelope === null) return null;
  const { from, body } = envelope;
  if (body.type === 'ClientRequest') return { type: 'clientRequest', request: body.request, command: body.command };
  return body.type === 'ClientAnswer' ? null : { type: 'message', from, message: body };
}

/** The step, and the one that follows in the same event where the disk takes no time. */
function retake({ before, after }: SimEvent, input: Input, options: Options): Step[] {
  const first = step(before!, input, options);
  const persist = first.effects.find((effect) => effect.type === 'persist');
  if (persist === undefined || after!.volatile.writes.written < persist.write) return [first];
  const { write, lastIndex: last } = persist;
  return [first, step(first.server, { type: 'written', write, lastIndex: last }, options)];
}

/** When it is said is no difference: a write of what the disk holds already loses nothing. */
const said = (steps: readonly Step[]): string =>
  JSON.stringify(steps.flatMap(({ effects }) => effects.filter(isSaid)).map((effect) => ({ ...effect, after: 0 })));

const isSaid = ({ type }: Effect): boolean => type === 'send' || type === 'answer';

function sameServer(a: Server, b: Server): boolean {
  const [p, q] = [a.persistent, b.persistent];
  const [v, w] = [a.volatile, b.volatile];
  return (
    p.currentTerm === q.currentTerm &&
    p.votedFor === q.votedFor &&
    sameLog(p.log, q.log) &&
    v.commitIndex === w.commitIndex &&
    v.lastApplied === w.lastApplied &&
    v.leaderId === w.leaderId &&
    JSON.stringify(v.role) === JSON.stringify(w.role)
  );
}

function sameLog(a: Log, b: Log): boolean {
  if (lastIndex(a) !== lastIndex(b)) return false;
  return a.entries.slice(0, a.length).every((entry, i) => sameEntry(entry, b.entries[i]!));
}
