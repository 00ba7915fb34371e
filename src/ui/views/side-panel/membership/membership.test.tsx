/** What the panel says of the members at a moment in which they change. */
import { screen } from '@testing-library/react';
import type { ReactElement } from 'react';
import { describe, expect, test } from 'vitest';
import { scene, makeServer } from '../../../testing/scene.ts';
import { renderView, textOf } from '../../../testing/render-view.ts';
import type { EventRow } from '../../../../history/describe/types.ts';
import type { ServerState, State } from '../../../store/index.ts';
import { pendingCommit } from '../../../components/quorum/pending-decisions.ts';
import { CatchUpRounds } from './PendingChange.tsx';
import { MembershipSection } from './MembershipSection.tsx';
import { ServerConfiguration } from './ServerConfiguration.tsx';
import { lastCatchUp } from './catch-up-rounds.ts';
import { RemovedServerNotice } from './RemovedServerNotice.tsx';
import { QuorumSection } from './QuorumSection.tsx';

const readText = (view: ReactElement, changes: Partial<State> = {}) => textOf(renderView(view, changes));

const old = { voters: [1, 2, 3], outgoing: [], learners: [] };
const both = { voters: [3, 4, 5], outgoing: [1, 2, 3], learners: [] };
const change: State['members'] = {
  now: both,
  configurationByServer: [-1, 1, 1, 1, 0, 0],
  known: [
    { index: 0, configuration: old },
    { index: 5, configuration: both },
  ],
  change: null,
  step: { now: 'both', isJoint: true },
};
const leader = makeServer(1, { role: 'leader', matchIndex: [0, 5, 5, 5, 4, 4], nextIndex: [0, 6, 6, 6, 5, 5] });

describe('who must agree', () => {
  test('while both decide, a majority of all is not enough (JC-1)', () => {
    const read = readText(<QuorumSection decision={pendingCommit({ members: change, size: 5 }, leader, 5)} />);
    expect(read).toMatch(/^Quorum needed to commit entry 5 A quorum needs separate majorities of C old and C new \./);
    expect(read).toContain('New configuration (2 needed): S3 has agreed, but S4 and S5 have not.');
    expect(read).toContain(
      '3 of the 5 servers have acknowledged entry 5, but that is not enough: 2 servers in C new must acknowledge it.',
    );
  });
  test('where both have agreed there is nothing to warn of', () => {
    const agreed = { ...leader, matchIndex: [0, 5, 5, 5, 5, 4] };
    const read = readText(<QuorumSection decision={pendingCommit({ members: change, size: 5 }, agreed, 5)} isDone />);
    expect(read).toContain('Servers that acknowledged entry 5');
    expect(read).not.toContain('not enough');
  });
});

describe('a change under way', () => {
  const connected = { ...scene.network, cuts: [] };
  const followers = [0, 1, 2, 3, 4, 5].map((id) => makeServer(id));
  test('marks the step, and says why some buttons are grey', () => {
    const view = renderView(<MembershipSection />, { members: change, network: connected });
    expect(textOf(screen.getByRole('listitem', { current: 'step' }))).toMatch(/^2 C old,new current/);
    expect(
      screen.getAllByRole('button').filter((button) => button.getAttribute('aria-disabled') === 'true'),
    ).toHaveLength(2);
    expect(view).toHaveTextContent('one membership change at a time');
  });
  test('of one member has two steps', () => {
    expect(
      readText(<MembershipSection />, { members: { ...change, now: old, step: { now: 'old', isJoint: false } } }),
    ).toContain('1 C old current 2 C new new majority');
  });
  test('says what is wanted, and what that waits for', () => {
    const catchUp = { servers: [4, 5], round: 2, upTo: 7 };
    const asked = { leader: 1, wanted: [both, old], catchUp, waitsFor: 'MC-7' } as const;
    expect(readText(<MembershipSection />, { members: { ...change, change: asked } })).toContain(
      "Requested configuration: S1–3 and S3–5, then S1–3. The change is on hold until S4 and S5 have caught up with the leader's log.",
    );
  });
  test('needs a leader', () => {
    expect(
      readText(<MembershipSection />, { members: { ...change, step: null }, servers: followers, network: connected }),
    ).toContain('there is no leader right now');
  });
  test('needs a majority', () => {
    const servers = followers.map((one) => (one.id > 1 ? makeServer(one.id, { status: 'down' }) : one));
    expect(
      readText(<MembershipSection />, { members: { ...change, step: null }, servers, network: connected }),
    ).toMatch(/needs a majority.*not part of Raft/);
  });
});

describe('rounds of catching up (MC-7)', () => {
  const row = (at: number, verdict: 'acted' | 'refused', facts: Record<string, number>): EventRow => ({
    ...{ id: at, at, kind: 'deliver', server: 1, cause: 0, previous: 0, message: 0, marks: 0, happenings: [] },
    fired: [{ rule: 'MC-7', verdict, facts }],
  });
  const begun = [
    row(90_000, 'refused', { round: 2, upTo: 9 }),
    row(20_000, 'refused', { round: 1, upTo: 7 }),
    row(9_000, 'acted', { round: 1, upTo: 3 }),
    row(5_000, 'refused', { round: 1, upTo: 3 }),
  ];
  test('each lasts until the next one begins; those of an earlier change are left out', () => {
    const { rounds, givenUp } = lastCatchUp(begun);
    expect(givenUp).toBeNull();
    expect(readText(<CatchUpRounds rounds={rounds} />)).toBe(
      'Round 1, up to entry 7 70 ms Round 2, up to entry 9 in progress',
    );
  });
  test('the last one ends when all is there, or when the leader gives up', () => {
    const level = lastCatchUp([row(95_000, 'acted', { round: 2, upTo: 9 }), ...begun]);
    expect(level.rounds.at(-1)).toEqual({ number: 2, upTo: 9, lasted: 5_000 });
    expect(level.givenUp).toBeNull();
    const up = lastCatchUp([row(99_000, 'refused', { round: 2, givenUp: 1 }), ...begun]);
    expect(up.rounds.at(-1)!.lasted).toBe(9_000);
    expect(up.givenUp?.at).toBe(99_000);
  });
});

describe('the place of a server', () => {
  test('is told with whom it goes by, since when, and what others go by', () => {
    const configurationOf = (server: ServerState) =>
      readText(<ServerConfiguration server={server} />, { members: change });
    const read = configurationOf(makeServer(4));
    expect(read).toContain('this server uses S1–3 other servers use S1, S2 and S3: S1–3 and S3–5');
    expect(configurationOf(makeServer(2, { standing: 'outgoing' }))).toMatch(
      /S1–3 and S3–5, from entry 5 .*only in C old , counted until C new takes effect/,
    );
    expect(configurationOf(makeServer(6, { standing: 'learner' }))).toBe('');
    expect(configurationOf(makeServer(4, { standing: 'learner' }))).toMatch(/Why doesn’t S4 count toward a majority\?/);
  });
  test('is not spoken of where the members never change', () => {
    expect(readText(<ServerConfiguration server={makeServer(4)} />)).toBe('');
  });
});

test('who was removed and not told disturbs the others, unless they are loyal (MC-12, CQ-3)', () => {
  const known = [
    { index: 0, configuration: old },
    { index: 5, configuration: { ...old, voters: [1, 2] } },
  ];
  const members = {
    now: known[1]!.configuration,
    known,
    configurationByServer: [-1, 1, 1, 0],
    change: null,
    step: null,
  };
  const servers = [undefined!, leader, makeServer(2), makeServer(3, { standing: 'none' })];
  expect(readText(<RemovedServerNotice />, { members, servers, size: 3 })).toMatch(
    /^S3 doesn’t know that it was removed .* depose the leader .* Shut down S3 Make other servers ignore it$/,
  );
  const options = { ...scene.network.options, checkQuorum: true, stickiness: true };
  expect(
    readText(<RemovedServerNotice />, { members, servers, size: 3, network: { ...scene.network, options } }),
  ).toMatch(/servers ignore its requests .* Shut down S3$/);
  // With PreVote it asks first, and those who hear their leader say no.
  expect(
    readText(<RemovedServerNotice />, {
      members,
      servers,
      size: 3,
      network: { ...scene.network, options: { ...scene.network.options, preVote: true } },
    }),
  ).toMatch(/servers reject its requests .* Shut down S3$/);
  expect(readText(<RemovedServerNotice server={2} />, { members, servers, size: 3 })).toBe('');
});
