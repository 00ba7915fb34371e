/** Reads that bypass the log (§8, diss. §6.4). An answer names the index of its state, which shows whether it is stale. */
import { describe, expect, test } from 'vitest';
import { type MutantId, rulesWith } from '../mutants/index.ts';
import { MAX_WAITING_READS } from '../clients/read-index.ts';
import { Cluster, LEASE } from '../testing/cluster.ts';
import { bounce, tryElect, write } from '../testing/safety-counterexamples.ts';
import type { Options, ReadMode } from '../core/types.ts';

/** S1 leads, and all three have applied entry 1. */
function settled(options: Partial<Options> = {}, ...off: MutantId[]) {
  const cluster = new Cluster({ servers: 3, options: { ...options, rules: rulesWith(off) } });
  for (const id of cluster.ids) cluster.silence(id);
  cluster.elect(1, 2);
  write(cluster, 1, 2, 3);
  cluster.heartbeat(1);
  cluster.settle();
  return cluster;
}

/** S3 leads and has answered entry 2. S1 knows nothing of it. */
function depose(cluster: Cluster) {
  cluster.elect(3, 2);
  write(cluster, 3, 2);
  cluster.take(() => true);
  return cluster;
}

const from = (index: number) => ({ status: 'read', index });
const atOnce = (cluster: Cluster, id: number, way: ReadMode) => cluster.answers.get(cluster.read(id, way));

describe('from a server’s own state', () => {
  test('a deposed leader and a follower that lags both answer with what is stale', () => {
    const cluster = depose(settled());
    expect([atOnce(cluster, 1, 'leader'), atOnce(cluster, 2, 'any'), atOnce(cluster, 3, 'leader')]).toEqual([
      from(1),
      from(1),
      from(2),
    ]);
  });

  test('CL-1: a follower names the leader', () => {
    for (const way of ['leader', 'readIndex', 'lease'] as const) {
      expect(atOnce(settled(), 2, way)).toEqual({ status: 'notLeader', leaderId: 1 });
    }
  });

  test('RI-6: a server that is behind what the client has seen waits, also across a change of its role', () => {
    const cluster = depose(settled());
    const request = cluster.read(1, 'leader', 2);
    expect(cluster.answers.has(request)).toBe(false);
    cluster.replicate(3, 1);
    expect(cluster.answers.get(request)).toEqual(from(2));
  });
});

describe('ReadIndex', () => {
  test('RI-3: a read is answered when a majority has answered, and leaves no entry', () => {
    const cluster = settled();
    const request = cluster.read(1, 'readIndex');
    expect(cluster.answers.has(request)).toBe(false);
    cluster.talk(1, 2);
    expect([cluster.answers.get(request), cluster.log(1)]).toEqual([from(1), '1']);
  });

  test('RI-3: a deposed leader learns of the new term, and turns the read away; M25 answers it stale', () => {
    const cluster = depose(settled());
    const request = cluster.read(1, 'readIndex');
    cluster.settle();
    expect(cluster.answers.get(request)).toMatchObject({ status: 'notLeader' });
    expect(atOnce(depose(settled({}, 'readsUnconfirmed')), 1, 'readIndex')).toEqual(from(1));
  });

  test('RI-3: answers to heartbeats from before the read do not count (trap 33)', () => {
    const cluster = settled();
    const early = cluster.read(1, 'readIndex');
    cluster.deliver(1, 2);
    const late = cluster.take(({ to }) => to === 1);
    const request = depose(cluster).read(1, 'readIndex');
    cluster.arrive(late);
    expect([cluster.answers.get(early), cluster.answers.get(request)]).toEqual([from(1), undefined]);
  });

  test('RI-3: a round of an earlier term of the same leader does not count', () => {
    const cluster = settled();
    cluster.read(1, 'readIndex');
    const old = cluster.take(({ to }) => to === 2);
    bounce(cluster, 1);
    cluster.elect(1, 2);
    write(cluster, 1, 2);
    cluster.arrive(old);
    const request = cluster.read(1, 'readIndex');
    cluster.deliver(2, 1);
    expect(cluster.answers.has(request)).toBe(false);
  });

  test('RI-3: one round serves all reads that came during the round before', () => {
    const cluster = settled();
    const requests = Array.from({ length: 10 }, () => cluster.read(1, 'readIndex'));
    cluster.talk(1, 2);
    expect(requests.filter((request) => cluster.answers.has(request))).toEqual(requests);
    expect(cluster.inFlight).toHaveLength(2);
  });

  test('RI-3: the next heartbeat makes up for a round that was lost', () => {
    const cluster = settled();
    const request = cluster.read(1, 'readIndex');
    cluster.replicate(1, 3);
    expect(cluster.answers.get(request)).toEqual(from(1));
  });

  test('RI-3: old and new members must both answer', () => {
    const cluster = settled();
    cluster.changeMembers(1, [1]);
    const request = cluster.read(1, 'readIndex');
    expect(cluster.answers.has(request)).toBe(false);
    cluster.settle();
    expect(cluster.answers.get(request)).toMatchObject({ status: 'read' });
    expect(atOnce(cluster, 1, 'readIndex')).toEqual(from(3));
  });

  test('RI-1, RI-2: a new leader waits for its first commit; M26 misses a write that was answered (trap 32)', () => {
    const run = (...off: MutantId[]) => {
      const cluster = settled({}, ...off);
      write(cluster, 1, 2);
      cluster.elect(2, 3);
      const request = cluster.read(2, 'readIndex');
      cluster.talk(2, 3);
      write(cluster, 2, 3);
      return cluster.answers.get(request);
    };
    expect([run(), run('readsBeforeCommit')]).toEqual([from(3), from(1)]);
  });

  test('a leader that is cut off keeps a bounded number of reads', () => {
    const cluster = settled();
    const [oldest] = Array.from({ length: MAX_WAITING_READS + 1 }, () => cluster.read(1, 'readIndex'));
    expect(cluster.server(1).volatile.reads).toHaveLength(MAX_WAITING_READS);
    expect(cluster.answers.get(oldest!)).toMatchObject({ status: 'notLeader' });
  });
});

describe('at a follower', () => {
  test('RI-4, RI-5: it learns the readIndex, and answers when it has applied up to that index', () => {
    const cluster = settled();
    write(cluster, 1, 2);
    const request = cluster.read(3, 'follower');
    cluster.deliver(3, 1);
    cluster.take(({ to }) => to === 3);
    cluster.talk(1, 2);
    cluster.deliver(1, 3);
    expect(cluster.server(3).volatile.reads).toMatchObject([{ waitsFor: 'apply', readIndex: 2 }]);
    cluster.replicate(1, 3);
    expect(cluster.answers.get(request)).toEqual(from(2));
  });

  test('RI-5: a question that was lost is asked again when a later one is answered', () => {
    const cluster = settled();
    const request = cluster.read(3, 'follower');
    cluster.take(() => true);
    cluster.read(3, 'follower');
    cluster.settle();
    expect(cluster.answers.get(request)).toEqual(from(1));
  });

  test('RI-5: the read is turned away when the leader leads no more, or the follower gives it up', () => {
    const cluster = settled();
    const requests = [cluster.read(2, 'follower'), cluster.read(3, 'follower')];
    bounce(cluster, 1);
    cluster.talk(1, 2);
    cluster.timeout(3);
    expect(requests.map((request) => cluster.answers.get(request)?.status)).toEqual(['notLeader', 'notLeader']);
  });
});

describe('leases', () => {
  const LEASES = { leases: true, stickiness: true };

  test('LL-1: a lease counts from the heartbeat, not from its answer; after it a read asks a majority (trap 34)', () => {
    const cluster = settled(LEASES);
    cluster.now = 1000;
    cluster.heartbeat(1);
    expect(atOnce(cluster, 1, 'lease')).toBeUndefined();
    cluster.now += LEASE - 1;
    cluster.settle();
    expect(atOnce(cluster, 1, 'lease')).toEqual(from(1));
    cluster.now++;
    const request = cluster.read(1, 'lease');
    expect(cluster.answers.has(request)).toBe(false);
    cluster.settle();
    expect(cluster.answers.get(request)).toEqual(from(1));
  });

  test('LL-2: there is none without loyal voters; M27 reads stale with perfect clocks (trap 35)', () => {
    const run = (...off: MutantId[]) => atOnce(depose(settled({ leases: true }, ...off)), 1, 'lease');
    expect([run(), run('leasesWithoutLoyalty')]).toEqual([undefined, from(1)]);
  });

  test('LL-2: a restarted voter waits before it votes; M41 elects another within the lease (trap 36)', () => {
    const run = (...off: MutantId[]) => {
      const cluster = settled(LEASES, ...off);
      bounce(cluster, 2);
      tryElect(cluster, 3, 2);
      return cluster.isLeader(3);
    };
    expect([run(), run('votesAfterRestart')]).toEqual([false, true]);
  });

  test('LL-2: a voter stays loyal when a late answer tells it of a newer term', () => {
    const cluster = settled(LEASES);
    cluster.timeout(3);
    cluster.arrive([{ from: 3, to: 2, message: { type: 'PreVoteResponse', term: 2, voteGranted: false } }]);
    cluster.talk(3, 2);
    expect([cluster.server(2).persistent.currentTerm, cluster.isLeader(3)]).toEqual([2, false]);
    cluster.silence(2);
    tryElect(cluster, 3, 2);
    expect(cluster.isLeader(3)).toBe(true);
  });

  test('LL-3: a lease is of no use before the first commit of the term', () => {
    const cluster = settled(LEASES);
    cluster.transfer(1, 2);
    cluster.settle();
    expect(atOnce(cluster, 2, 'lease')).toBeUndefined();
    write(cluster, 2, 3);
    expect(atOnce(cluster, 2, 'lease')).toEqual(from(2));
  });

  test('LT-5: after TimeoutNow there is no lease, even if the transfer is given up', () => {
    const cluster = settled(LEASES);
    cluster.transfer(1, 3);
    const late = cluster.take(() => true);
    cluster.timeout(1);
    cluster.replicate(1, 2);
    cluster.arrive(late);
    cluster.talk(3, 2);
    expect([cluster.isLeader(3), atOnce(cluster, 1, 'lease')]).toEqual([true, undefined]);
  });
});
