/**
 * Reads the finished text of random steps, and compares each claim with the servers' states. It uses no outcomes.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { seedsFor } from '#dev/testing/cases.ts';
import { shownHistory } from '#history/branches/branch.ts';
import { worldAt } from '#history/index.ts';
import { listActions } from '#history/steps/actions.ts';
import { eventsBetween } from '#history/record/replay.ts';
import { listStepRows } from '#history/steps/rows.ts';
import { playRandomSteps } from '#history/testing/random-steps.ts';
import { entryAt, lastIndex, termAt } from '#raft/core/log.ts';
import type { Server } from '#raft/index.ts';
import { entryText, EventMark, messagesInFlight, type SimEvent, toArray, type World } from '#sim/index.ts';
import { clientCommandText } from '#sim/state/command-text.ts';
import { delayedIdsOf } from '#sim/steps/message-addresses.ts';
import { stepCaption, stepSentence } from './step-sentence.ts';

const leads = (state: Server | null) => state?.volatile.role.name === 'leader';
const logOf = (state: Server | null) => state!.persistent.log;
const numbersIn = (text: string) => (text.match(/\d+/g) ?? []).map(Number);

/** The lowest index at which the log has changed, or has grown. */
function firstChange({ before, after, beforeCompaction }: SimEvent): number {
  const [old, log] = [logOf(before), logOf(beforeCompaction ?? after)];
  let index = Math.max(old.base.index, log.base.index) + 1;
  while (index <= Math.min(lastIndex(old), lastIndex(log)) && termAt(old, index) === termAt(log, index)) index++;
  return index;
}

const installs = (event: SimEvent) =>
  event.envelope?.body.type === 'InstallSnapshotRequest' &&
  logOf(event.after).base.index > logOf(event.before).base.index;
const deletes = (event: SimEvent) =>
  installs(event) ? (event.marks & EventMark.truncate) !== 0 : firstChange(event) <= lastIndex(logOf(event.before));

function namesEntries(name: string, state: Server | null, first: number): boolean {
  if (/^(new|old) entries$/.test(name)) return true;
  if (name.startsWith('entr')) return numbersIn(name)[0] === first;
  return entryText(entryAt(logOf(state), first)!) === name.replace('a no-op', '').replaceAll(/[“”]/g, '');
}

const ENTRIES = String.raw`(entry \d+|entries \d+ (?:and|to) \d+|(?:new|old) entries|a no-op|\w[=+]\d+|“get \w”)`;

/** What a server is said to do, and the test that one of its events must pass. */
const ACTIONS: Record<string, [pattern: string, test: (event: SimEvent, ...groups: string[]) => boolean]> = {
  stepDown: [
    'steps? down(?: on seeing term (\\d+))?',
    ({ before, after }, term) => leads(before) && !leads(after) && (!term || after!.persistent.currentTerm === +term),
  ],
  win: [
    'wins term (\\d+)',
    ({ before, after }, term) => !leads(before) && leads(after) && after!.persistent.currentTerm === +term!,
  ],
  wins: ['wins? (?:an election|\\d+ elections)', ({ before, after }) => !leads(before) && leads(after)],
  append: [
    'appends (?:[^;.]*? as entry (\\d+)|new entries)',
    ({ before, after }, index = '') =>
      (leads(before) || leads(after)) &&
      lastIndex(logOf(after)) > lastIndex(logOf(before)) &&
      (!index || (lastIndex(logOf(before)) < +index && +index <= lastIndex(logOf(after)))),
  ],
  store: [
    `(?<!servers )stores? ${ENTRIES}`,
    (event, name) => {
      const [state, first] = [event.beforeCompaction ?? event.after, firstChange(event)];
      return !leads(state) && !installs(event) && first <= lastIndex(logOf(state)) && namesEntries(name!, state, first);
    },
  ],
  delete: [
    `deletes? (?:${ENTRIES}|entries that)`,
    (event, name) => deletes(event) && (!name || namesEntries(name, event.before, firstChange(event))),
  ],
  install: [
    'installs? a snapshot of entr\\w+ (?:1 \\w+ )?(\\d+)',
    (event, index) => installs(event) && logOf(event.after).base.index === +index!,
  ],
  commit: [
    '(?<!can’t )advances? commitIndex(?: to (\\d+))?',
    ({ before, after }, index) =>
      after!.volatile.commitIndex > before!.volatile.commitIndex && (!index || after!.volatile.commitIndex === +index),
  ],
  vote: [
    'votes for S(\\d+)',
    ({ after, envelope }, candidate) => envelope?.from === +candidate! && after!.persistent.votedFor === +candidate!,
  ],
  deny: [
    'den(?:y|ies) S(\\d+) a (pre-)?vote',
    ({ envelope, firedRules }, candidate, pre) =>
      envelope?.from === +candidate! &&
      envelope.body.type === (pre ? 'PreVoteRequest' : 'RequestVoteRequest') &&
      firedRules.some(({ verdict }) => verdict === 'rejected'),
  ],
  acknowledge: [
    'receives S(\\d+)’s acknowledgment of entry (\\d+)',
    ({ envelope }, from, index) =>
      envelope?.from === +from! && 'matchIndex' in envelope.body && envelope.body.matchIndex === +index!,
  ],
  askForPreVotes: ['asks? for pre-votes', ({ after }) => after!.volatile.role.name === 'preCandidate'],
  campaign: [
    'starts? (?:an election|\\d+ elections) without',
    ({ before, after }) =>
      after!.volatile.role.name === 'candidate' && after!.persistent.currentTerm > before!.persistent.currentTerm,
  ],
};

interface Claim {
  readonly kind: string;
  readonly servers: readonly number[];
  readonly groups: readonly string[];
  readonly position: number;
}

/** A verb belongs to the servers that open its clause, or to those of the clause that it continues. */
function claimsIn(text: string): readonly Claim[] {
  const subjects = [
    ...text.matchAll(
      /(?:^|[.;] |, (?!S\d+ and S\d+[,.;])|(?:Then|[,;] and) )(S\d+(?:(?:, S\d+)* and S\d+)?) (?!and |as )[a-z]/g,
    ),
  ];
  const claims = Object.entries(ACTIONS).flatMap(([kind, [pattern]]) =>
    [...text.matchAll(new RegExp(` ${pattern}`, 'g'))].map(({ index: position, ...match }) => ({
      kind,
      position,
      servers: numbersIn(subjects.findLast(({ index }) => index < position)![1]!),
      groups: [match[1]!, match[2]!],
    })),
  );
  return claims.sort((a, b) => a.position - b.position);
}

/** Returns what is wrong with the text. */
function faultsOf(text: string, name: string, events: readonly SimEvent[], before: World, after: World): string[] {
  const faults: string[] = [];
  const require = (holds: boolean, fault: string) => holds || faults.push(fault);
  const claims = claimsIn(text);
  const atServers = events.filter((event) => event.before !== null && event.after !== null);
  const tells = (server: number, ...kinds: string[]) =>
    claims.some((claim) => kinds.includes(claim.kind) && claim.servers.includes(server));

  let position = 0;
  const deposed = new Set<number>();
  for (const { kind, servers, groups } of claims) {
    const matching = atServers.filter((event) => servers.includes(event.server) && ACTIONS[kind]![1](event, ...groups));
    for (const id of servers) require(matching.some(({ server }) => server === id), `S${id} did not ${kind}`);
    const event = matching.find(({ id }) => id >= position);
    require(event !== undefined, `${kind} is out of order`);
    position = event?.id ?? position;
    const actsAsLeader =
      kind === 'append' || (kind === 'commit' && event?.envelope?.body.type === 'AppendEntriesResponse');
    require(!actsAsLeader || !deposed.has(servers[0]!), `${kind} follows a step-down`);
    if (kind === 'stepDown') deposed.add(servers[0]!);
    if (kind.startsWith('win')) for (const id of servers) deposed.delete(id);
  }

  for (const event of atServers.filter(deletes))
    require(event.command?.name === 'restart'
      ? /has lost .*entr/.test(text)
      : tells(event.server, 'delete'), `omits a deletion at S${event.server}`);

  for (const { id, status, server } of after.nodes) {
    const old = before.nodes[id - 1];
    if (status === 'down' || old === undefined || old.status === 'down') continue;
    const last = claims.findLast((claim) => ['win', 'stepDown'].includes(claim.kind) && claim.servers.includes(id));
    // Interim leaders are only counted.
    const isCounted = tells(id, 'wins');
    require(isCounted ||
      (last ? last.kind === 'win' : leads(old.server)) === leads(server), `S${id}’s last role is wrong`);
    const candidacy = new RegExp(`S${id} is a (?:candidate in term (\\d+)|pre-candidate)`).exec(text);
    if (candidacy)
      require(server.volatile.role.name === (candidacy[1] ? 'candidate' : 'preCandidate') &&
        +(candidacy[1] ?? server.persistent.currentTerm) === server.persistent.currentTerm, `S${id} is no candidate`);
    if (tells(id, 'askForPreVotes'))
      require(server.volatile.role.name !== 'candidate' ||
        server.persistent.currentTerm === old.server.persistent.currentTerm, `S${id} got its pre-votes`);
    const hasNewLog = name !== 'compact' && lastIndex(logOf(server)) > lastIndex(logOf(old.server));
    if (hasNewLog && !/ wins? (an|\d+) election/.test(text))
      require(tells(id, 'store', 'append', 'install', 'win'), `omits S${id}’s new entries`);
    if (/no log changes|or log changes/i.test(text)) require(!hasNewLog && !atServers.some(deletes), 'a log changed');
    if (text.includes('No election starts'))
      require(!atServers.some(
        (event) => event.timer === 'election' && !leads(event.before) && 'votes' in event.after!.volatile.role,
      ), 'an election started');
  }

  const finished = toArray(after.clients.finishedOperations).slice(before.clients.finishedOperations.length);
  const endings = { done: 'succeeds?|returns', unknown: 'has an unknown|have unknown', gaveUp: 'fails?' };
  for (const [outcome, ending] of Object.entries(endings)) {
    const writes = finished
      .filter((operation) => operation.readMode === null && operation.outcome === outcome)
      .map(({ command }) => clientCommandText(command));
    const told = [
      ...text.matchAll(new RegExp(`(?:(\\d+) writes|writes? ((?:\\w[=+]\\w+(?:, | and )?)+)) (?:${ending})`, 'g')),
    ];
    const names = told.flatMap(([, , list]) => list?.split(/, | and /) ?? []);
    const count = told.reduce((sum, [, number = 0]) => sum + +number, names.length);
    require(count === writes.length &&
      names.every((write) => writes.includes(write)), `miscounts the ${outcome} writes`);
    if (names.length === count) require(names.join() === writes.join(), `reorders the ${outcome} writes`);
  }
  const reads = finished.filter(({ readMode }) => readMode !== null);
  for (const [, client, value, from] of text.matchAll(/C(\d+)[^.;]*? (?:reads|gets) \w=(\w+) from S(\d+)/g))
    require(reads.some(
      (read) =>
        read.result === value &&
        read.contactedServer === +from! &&
        (read.client === +client! || text.split('C').length > 2),
    ), 'misquotes a read');
  if (reads.length > 0) require(/ (reads?|finds|gets|reading) /.test(text), 'omits a read');

  const waiter = /C(\d+)(?:’s \w+)? waits/.exec(text)?.[1];
  if (waiter) require(after.clients.pendingOperations.some(({ client }) => client === +waiter), 'no client waits');
  if (text.includes('session is open'))
    require(after.clients.pendingOperations.some(
      ({ client, needsSession }) => client === +waiter! && needsSession,
    ), 'the session is open');
  if (text.includes('change waits'))
    require(after.nodes.some(
      ({ server: { volatile } }) => volatile.role.name === 'leader' && volatile.role.extras.changes.length > 0,
    ), 'no change waits');

  const remaining = new Set(messagesInFlight(after).map(({ id }) => id));
  const gone = [...delayedIdsOf(before)].filter((id) => !remaining.has(id));
  require(gone.length <= (name === 'deliver' || name === 'drop' ? 1 : 0), 'a delayed message is gone');
  if (events.some(({ envelope, lossReason }) => lossReason !== null && gone.includes(envelope!.id)))
    require(/is lost|never arrives/.test(text), 'omits the loss of a delayed message');
  require(text !== '' && !/undefined|NaN|null|\[object|  |\.\./.test(text), 'is malformed');
  return faults;
}

function faultsInRun(seed: number): readonly string[] {
  const history = shownHistory(playRandomSteps(seed, 70));
  const actions = listActions(history);
  return listStepRows(history).flatMap((row, i) => {
    const { start } = actions[i]!;
    const context = [
      eventsBetween(history, start, row.end),
      worldAt(history, start),
      worldAt(history, row.end),
    ] as const;
    return [stepSentence(row), stepCaption(row.summary!)].flatMap((text) =>
      faultsOf(text, row.name, ...context)
        .slice(0, 1)
        .map((fault) => `Seed ${seed}, ${row.title}: “${text}” ${fault}`),
    );
  });
}

const seeds = (first: number, count: number) => Array.from({ length: count }, (_, i) => first + i);

test.each(seeds(1, 18))('the sentences of random steps are true, complete and in order, with seed %i', (seed) => {
  expect(faultsInRun(seed)).toEqual([]);
});

test('so are those of many more runs', { tags: ['slow'], timeout: 300_000 }, () => {
  expect(seedsFor(400, 99).flatMap(faultsInRun)).toEqual([]);
});
