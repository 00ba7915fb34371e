/** What must hold whatever happens. The schedules know no mercy: any message may come late, twice or never. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { configurationOf, membersIn } from './core/configuration.ts';
import { entryAt, lastIndex, lastTerm, termAt } from './core/log.ts';
import { rulesWith } from './mutants/index.ts';
import { defaultOptions } from './options.ts';
import type { Cluster } from './testing/cluster.ts';
import { anyOptions, randomSteps, randomMembershipSteps, randomRun } from './testing/random-run.ts';
import type { Server } from './core/types.ts';
import { cases } from '../dev/testing/cases.ts';

test('the five safety properties hold in any order of events', () => {
  fc.assert(
    fc.property(randomSteps, fc.constantFrom(1, 2, 3, 5), anyOptions, (steps, servers, options) => {
      expect([...randomRun(steps, servers, options).oracle.broken]).toEqual([]);
    }),
    { numRuns: cases(120) },
  );
});

test('and while the members change, whether a change counts from its entry on or once it is applied', () => {
  fc.assert(
    fc.property(randomMembershipSteps, fc.constantFrom(1, 2, 3, 4), anyOptions, (steps, servers, options) => {
      expect([...randomRun(steps, servers, options, 2).oracle.broken]).toEqual([]);
    }),
    { numRuns: cases(200) },
  );
});

test('a server is sound by itself after every event', () => {
  fc.assert(
    fc.property(randomMembershipSteps, anyOptions, fc.constantFrom(0, 2), (steps, options, newcomers) => {
      for (const { before, after, input } of randomRun(steps, 3, options, newcomers).history) {
        expect([...faultsOf(after), ...(input.type === 'restart' ? [] : setbacks(before, after))]).toEqual([]);
      }
    }),
    { numRuns: cases(100) },
  );
});

function faultsOf({ persistent: { currentTerm, log }, volatile }: Server): string[] {
  const faults: string[] = [];
  const { issued, written, term, log: logWrite } = volatile.writes;
  if (volatile.lastApplied !== volatile.commitIndex) faults.push('not applied');
  if (volatile.commitIndex > lastIndex(log)) faults.push('committed beyond the log');
  if (lastTerm(log) > currentTerm) faults.push('an entry from the future');
  if (Math.max(written, term, logWrite) > issued) faults.push('a write that was never issued');
  for (let index = log.base.index + 1; index <= lastIndex(log); index++) {
    const entry = entryAt(log, index)!;
    if (entry.index !== index || entry.prevTerm !== termAt(log, index - 1)) faults.push(`entry ${index} is misplaced`);
    if (entry.term < entry.prevTerm) faults.push(`the term falls at ${index}`);
  }
  return faults;
}

/** What may only grow within one life of a server. */
function setbacks(before: Server, after: Server): string[] {
  const faults: string[] = [];
  if (after.persistent.currentTerm < before.persistent.currentTerm) faults.push('the term went back');
  if (after.volatile.commitIndex < before.volatile.commitIndex) faults.push('commitIndex went back');
  const was = before.volatile.role;
  const is = after.volatile.role;
  if (was.name !== 'leader' || is.name !== 'leader') return faults;
  // Of all others the leader begins to learn anew when they are to become voters (MC-7).
  for (const id of configurationOf(before, defaultOptions(3)).voters) {
    const match = is.matchIndex[id]!;
    if (match < was.matchIndex[id]!) faults.push(`matchIndex of S${id} went back`);
    if (id !== after.id && is.nextIndex[id]! <= match) faults.push(`nextIndex of S${id} is not behind its match`);
  }
  return faults;
}

test.each(['votesTwice', 'votesForAnyLog', 'appendsUnchecked', 'losesTail'] as const)(
  'schedules of this kind find a rule that is broken: %s',
  (name) => {
    const options = { rules: rulesWith([name]) };
    const sound = fc.property(randomSteps, (steps) => randomRun(steps, 3, options).oracle.broken.size === 0);
    expect(fc.check(sound, { numRuns: 500, endOnFailure: true, seed: 1 }).failed).toBe(true);
  },
);

test('left in peace, a cluster elects a leader and commits, whatever came before', () => {
  fc.assert(
    fc.property(randomMembershipSteps, fc.constantFrom(2, 3, 5), anyOptions, fc.constantFrom(0, 2), (...drawn) => {
      const [steps, servers, options, newcomers] = drawn;
      // Where a change counts once it is applied, its leader may have gone before the others hear of it (LN-4).
      const cluster = randomRun(steps, servers, { ...options, membersAtApply: false }, newcomers);
      // One after the other times out until the best log has had its turn; a leader of an old term finds out.
      for (const id of [...cluster.ids, ...cluster.ids, ...cluster.ids, ...cluster.ids]) {
        heartbeatInPeace(cluster);
        // The first try may be in a term in which others have voted.
        for (let tries = 0; tries < 2 && leaders(cluster).length === 0; tries++) {
          for (const voter of cluster.ids) cluster.silence(voter);
          if (cluster.waits(id)) cluster.timeout(id);
          heartbeatInPeace(cluster);
        }
      }
      expect(leaders(cluster)).toHaveLength(1);
      const request = cluster.client(leaders(cluster)[0]!);
      // The first brings the entries to everybody, the second the news that they are committed.
      heartbeatInPeace(cluster);
      heartbeatInPeace(cluster);
      expect(cluster.answers.get(request)).toMatchObject({ status: 'applied' });
      // With the command, changes of the members may have gone on that waited for it, and their leader may have gone.
      for (let beats = 0; beats < 4; beats++) heartbeatInPeace(cluster);
      for (const id of leaders(cluster)) {
        const members = membersIn(configurationOf(cluster.server(id), cluster.options));
        expect(new Set(members.map((member) => cluster.server(member).volatile.lastApplied)).size).toBe(1);
      }
    }),
    { numRuns: cases(100) },
  );
});

const leaders = (cluster: Cluster) => cluster.ids.filter((id) => cluster.isLeader(id));

/** Every leader sends its heartbeats; then all disks write and all messages arrive until nothing is left to do. */
function heartbeatInPeace(cluster: Cluster): void {
  for (const id of leaders(cluster)) cluster.heartbeat(id);
  while (cluster.inFlight.length > 0 || cluster.writing) {
    for (const id of cluster.ids) cluster.flush(id);
    cluster.arrive(cluster.take(() => true));
  }
}
