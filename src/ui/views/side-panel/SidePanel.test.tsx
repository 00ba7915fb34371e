import { screen, within } from '@testing-library/react';
import { beforeEach, describe, expect, test } from 'vitest';
import type { Violation } from '../../../sim/state/types.ts';
import { catalog, type State } from '../../store/index.ts';
import { scene, makeServer, sceneServers } from '../../testing/scene.ts';
import { renderView, textOf } from '../../testing/render-view.ts';
import { SidePanel } from './SidePanel.tsx';

const show = (changes: Partial<State> = {}) => renderView(<SidePanel />, changes);
const text = (changes: Partial<State> = {}) => textOf(show(changes));
const inspect = (selection: State['selection'], changes: Partial<State> = {}) =>
  text({ panelTab: 'inspect', selection, ...changes });

// The tabs are loaded lazily after the first render. From then on they render synchronously.
beforeEach(async () => {
  show();
  await screen.findByText('2 of 141', { exact: false }, { timeout: 60_000 });
});

describe('Events', () => {
  test('tell what happened and why, newest first, with the rule', () => {
    const read = text();
    expect(read).toMatch(/1\.283 S3 votes for S4 It remembers no other vote.*RV-3.*1\.270 S4 starts term 4.*EL-1/);
    expect(read).toContain('2 of 141');
  });
  test('are a grid with one tab stop', () => {
    show();
    expect(screen.getByRole('grid').querySelectorAll('[tabindex="0"]')).toHaveLength(1);
  });
  test('mark the selected row', () => {
    show({ selection: { kind: 'event', event: 133 } });
    expect(screen.getByRole('row', { selected: true })).toHaveTextContent('S4 starts term 4');
  });
  test('offer to narrow the list to the selected server', () => {
    expect(text({ selection: { kind: 'server', server: 4 } })).toContain('Only S4');
    expect(text()).not.toContain('Only S');
  });
  test('let what is newer wait on top', () =>
    expect(text({ eventList: { ...scene.eventList, waiting: 1200 } })).toContain('1,200 newer'));
  test('say so when there is nothing, and offer all', () => {
    const empty = { ...scene.eventList, rows: [], matching: 0 };
    expect(text({ eventList: { ...empty, total: 0 } })).toContain('Nothing has happened yet.');
    expect(text({ eventList: { ...empty, filter: 'faults' } })).toMatch(/No faults in this run\. Show all/);
    expect(text({ eventList: { ...empty, server: 3 } })).toMatch(/Nothing of this kind at S3\. Show all/);
  });
});

describe('Inspect', () => {
  test('offers everything there is when nothing is selected', () => {
    const read = inspect({ kind: 'none' });
    expect(read).toMatch(/Nothing is selected.*S1 S2 S3 S4 S5.*Vote granted from S3 to S4, term 4/);
    expect(inspect({ kind: 'none' }, { playing: true })).toContain('7 messages in flight. Pause to choose one.');
  });
  test('sends a write to the leader, by its number; where nobody leads it says whom a client asks', () => {
    expect(inspect({ kind: 'none' })).toMatch(/Ask Who it thinks leads S1, who leads S2 /);
    expect(inspect({ kind: 'none' })).not.toContain('The client cannot see who leads');
    const leaderless = scene.servers.map((one) => one && { ...one, role: 'follower' as const });
    expect(inspect({ kind: 'none' }, { servers: leaderless })).toContain('The client cannot see who leads');
    expect(inspect({ kind: 'server', server: 1 })).not.toContain('The client cannot see who leads');
  });
  test('shows a server under the names of Figure 2', () => {
    const read = inspect({ kind: 'server', server: 1 });
    expect(read).toMatch(
      /S1, Leader.*Crash Pause Stall Cut off Hand over… Read here Write here Can it win\? Take a snapshot Make it a learner Send heartbeats now Let its clock drift… Remove from the cluster Replace with a new server /,
    );
    expect(read).toMatch(/currentTerm 3 votedFor S1 log\[\] 7 entries, last of term 3/);
    expect(read).toMatch(/commitIndex 5 lastApplied 5 leaderId S1/);
    expect(read).toMatch(
      /nextIndex is a guess, matchIndex is confirmed\. .*nextIndex matchIndex S1 itself 7 S2 8 6 S3 6 5/,
    );
    expect(read).toMatch(/Key Value x 2 y 9 z 7/);
    expect(read).toMatch(/q=1 asks S1 waiting/);
  });
  test('counts a candidate’s votes and offers what makes sense', () => {
    expect(inspect({ kind: 'server', server: 4 })).toMatch(
      /Crash Pause Stall Cut off Read here Write here Can it win\? Time out now .*votes 1 of the 3 it needs/,
    );
    const down = sceneServers.map((one, id) => (id === 2 ? makeServer(2, { status: 'down', since: 1_104_000 }) : one));
    const read = inspect({ kind: 'server', server: 2 }, { servers: down });
    expect(read).toMatch(
      /S2, Down since 1\.104 s Restart Cut off Read here Write here .*S2 without its vote .* with an empty disk.*The crash took it/,
    );
  });
  test('tells what a crash now would lose', () => {
    const durable = { currentTerm: 3, votedFor: 0, lastIndex: 4, sameTo: 4 };
    const writing = sceneServers.map((one, id) =>
      id === 3 ? makeServer(3, { durable, votedFor: 4, writesUnderWay: 1 }) : one,
    );
    const read = inspect({ kind: 'server', server: 3 }, { servers: writing });
    expect(read).toMatch(
      /bring back this older state: 1 write under way\. currentTerm 3 votedFor nobody log\[\] up to entry 4/,
    );
    expect(read).toContain('Complete write');
  });
  test('tells what a log begins with, what a leader sends of it, and what has arrived', () => {
    const snapshot = { term: 2, members: { voters: [1, 2, 3, 4, 5], outgoing: [], learners: [] }, keys: 1 };
    const sending = [{ to: 5, last: 5, part: 3, of: 4, size: 10 }];
    const leader = { role: 'leader', lastIndex: 7, nextIndex: [0, 8], matchIndex: [0, 7], sending } as const;
    const behind = { lastIndex: 0, commitIndex: 0, receiving: { last: 5, size: 20 } };
    const changed = new Map([
      [1, makeServer(1, { ...leader, snapshotIndex: 5, snapshot })],
      [5, makeServer(5, behind)],
    ]);
    const all = { servers: sceneServers.map((one, id) => changed.get(id) ?? one) };
    const read = inspect({ kind: 'server', server: 1 }, all);
    expect(read).toContain('log[] 2 entries after entry 5, last of term 3');
    expect(read).toMatch(/lastIncludedIndex 5 lastIncludedTerm 2 members then S1–5 holds 1 key with its value/);
    expect(read).toContain('sends S5 snapshot 1–5, part 3 of 4');
    expect(inspect({ kind: 'server', server: 5 }, all)).toContain('receives snapshot 1–5 from S1, has 2 of 4 parts');
    const packed = inspect({ kind: 'entry', server: 1, index: 4, term: 3 }, all);
    expect(packed).toMatch(/in a snapshot at S1 known .* Why can entry 4 not be sent\?/);
    expect(inspect({ kind: 'entry', server: 2, index: 4, term: 3 }, all)).toContain('Why is entry 4 here?');
  });
  test('tells whom a leader has heard, to whom it hands over, and who stays loyal to it', () => {
    const options = { ...scene.network.options, stickiness: true };
    const heard = sceneServers.map((one, id) =>
      id === 1
        ? makeServer(1, { role: 'leader', heard: [1, 2], transferee: 2 })
        : id === 2
          ? makeServer(2, { hearsLeader: true })
          : one,
    );
    const changes = { servers: heard, network: { ...scene.network, options } };
    expect(inspect({ kind: 'server', server: 1 }, changes)).toContain(
      'heard lately S1 and S2, needs 3 hands over to S2',
    );
    expect(inspect({ kind: 'server', server: 2 }, changes)).toContain('heard its leader lately: it wants no other');
    expect(inspect({ kind: 'server', server: 3 }, changes)).toContain('heard its leader not lately');
    expect(inspect({ kind: 'server', server: 3 })).not.toContain('heard its leader');
  });
  test('shows a message with its fields and what can be done with it', () => {
    const read = inspect({ kind: 'message', message: 76 });
    expect(read).toMatch(/Message m76 Vote request from S4 to S5, term 4, arrives in 5 milliseconds\./);
    expect(read).toMatch(/Drop Hold Delay… Duplicate Deliver now/);
    expect(read).toMatch(/RequestVote from S4 to S5 sent 1\.270 s arrives 1\.293 s/);
    expect(inspect({ kind: 'message', message: 5 })).toContain('This message has arrived or is lost.');
  });
  test('shows a link both ways', () => {
    expect(inspect({ kind: 'link', from: 3, to: 1 })).toMatch(
      /Link between S1 and S3.*Heal link Heal S1 to S3 Heal S3 to S1.*S1 to S3 cut S3 to S1 cut/,
    );
    expect(inspect({ kind: 'link', from: 1, to: 2 })).toMatch(/Cut both ways Cut S1 to S2 Cut S2 to S1.*S1 to S2 open/);
  });
  test('shows where an entry is and who knows that it is committed', () => {
    const read = inspect({ kind: 'entry', server: 1, index: 6, term: 3 });
    expect(read).toMatch(/Entry 6 Not committed yet\..*x=4 stored at S1 and S2 \(2 of 5\) known committed by nobody/);
    expect(inspect({ kind: 'entry', server: 1, index: 6, term: 9 })).toContain('no longer in any log');
    const entry = { kind: 'entry', server: 1, index: 1, term: 1 } as const;
    expect(inspect(entry)).toMatch(/known committed by S1, /);
    const crashed = sceneServers.map((one, id) => (id === 1 ? makeServer(1, { status: 'down' }) : one));
    expect(inspect(entry, { servers: crashed })).toMatch(/stored at S1, .* known committed by S2/);
  });
  test('says of what is not committed that servers take it for that, where a rule is off', () => {
    const entries = scene.logs.entries.map((one) => ({ ...one, committed: false, majority: true }));
    const read = inspect({ kind: 'entry', server: 1, index: 1, term: 1 }, { logs: { ...scene.logs, entries } });
    expect(read).toMatch(/On a majority, but not committed yet\. .* treated as committed by S1, /);
    expect(read).not.toContain('known committed');
  });
  test('does not call an entry from the starting logs uncommitted', () => {
    const entries = scene.logs.entries.map((one) => ({ ...one, historyUnknown: true as const }));
    const read = inspect({ kind: 'entry', server: 1, index: 6, term: 3 }, { logs: { ...scene.logs, entries } });
    expect(read).toContain('Is entry 6 safe?');
    expect(read).not.toMatch(/not committed/i);
  });
  test('shows an event with the rule and its section', () =>
    expect(inspect({ kind: 'event', event: 140 })).toMatch(
      /S3 votes for S4 1\.283 s, event 141.*RV-3 · RequestVote \(§5\.4\.1, diss\. §3\.6\.1\)/,
    ));
  test('survives what is no longer there', () =>
    expect(inspect({ kind: 'server', server: 9 })).toContain('This server does not exist in this run.'));
});

describe('Safety', () => {
  const violation: Violation = {
    ...{ check: 'electionSafety', event: 140, against: 133, servers: [2, 4], index: 0, term: 4, facts: {} },
  };
  test('names the five properties, with a tick each', () => {
    const read = text({ panelTab: 'safety' });
    expect(read).toContain('All five hold, checked at 141 events.');
    expect(read).toMatch(
      /Election safety holds.*Leader append-only.*Log matching.*Leader completeness.*State machine safety/,
    );
    show();
    expect(screen.getAllByRole('img', { name: / holds$/ })).toHaveLength(5);
  });
  test('shows the two events that exclude each other', () => {
    const read = text({ panelTab: 'safety', violations: [violation] });
    expect(read).toMatch(/Two leaders in term 4 Election safety says this never happens\./);
    expect(read).toMatch(/1 S4 starts term 4 and votes for itself.*2 S3 votes for S4/);
    expect(read).toMatch(/Election safety broken 1 time.*Safety broken Show me/);
  });
  test('reports the commit rule by its own name while the five properties hold', () => {
    const early: Violation = { ...violation, check: 'commitRule', index: 2, facts: { unacknowledged: 1 } };
    expect(text({ panelTab: 'safety' })).not.toContain('Commit rule');
    expect(text({ panelTab: 'safety', violations: [early] })).toMatch(
      /State machine safety holds.*Commit rule broken 1 time.*not one of the five.*Commit rule broken Show me/,
    );
    expect(text({ panelTab: 'safety', violations: [early, violation] })).toMatch(
      /Two leaders in term 4.*Safety broken Show me/,
    );
  });
  test('says of a rule that is off what it would have asked, and offers the run with it', () => {
    const unsafe = ['commitsByCount'] as const;
    const read = text({ panelTab: 'safety', violations: [violation], unsafe });
    expect(read).toMatch(
      /CM-1 is off: own term only \(§5\.3, §5\.4\.2, diss\. §3\.6\.2\).*Switch on and replay Compare both/,
    );
    expect(text({ panelTab: 'safety', unsafe })).not.toContain('is off');
    expect(text({ panelTab: 'safety', violations: [violation] })).not.toContain('Switch on');
  });
  test('goes from pair to pair', () => {
    const two = [violation, { ...violation, check: 'logMatching', index: 2 } as const];
    expect(text({ panelTab: 'safety', violations: two })).toContain('Next pair (1 of 2)');
  });
  test('is in sight in every tab', () => {
    for (const panelTab of ['events', 'inspect', 'safety', 'network'] as const) {
      show({ panelTab });
      expect(
        within(screen.getByRole('region', { name: 'Safety properties' })).getByRole('img', {
          name: 'Election safety holds',
        }),
      ).toBeVisible();
    }
  });
});

describe('Network', () => {
  test('has every dial but the clients’ with its field, and a verdict', () => {
    const read = text({ panelTab: 'network' });
    expect(screen.getAllByRole('slider')).toHaveLength(10);
    expect(read).toContain('Worst round trip 48 ms, shortest election timeout 150 ms: elections may have to repeat.');
  });
  test('lists what is cut, and heals it', () => {
    expect(text({ panelTab: 'network' })).toMatch(/Heal all S1 and S3 cut both ways Heal/);
    const network = { ...scene.network, cuts: [[2, 1]] as const, sides: [] };
    expect(text({ panelTab: 'network', network })).toContain('S1 and S2 cut from S2 to S1');
    expect(text({ panelTab: 'network', network: { ...network, cuts: [] } })).toContain('Every link is open.');
  });
  test('starts from the sides there are', () => {
    show({ panelTab: 'network' });
    for (const [i, name] of ['A', 'A', 'B', 'B', 'B'].entries())
      expect(
        within(screen.getByRole('radiogroup', { name: `Side of S${i + 1}` })).getByRole('radio', { name }),
      ).toBeChecked();
    expect(text({ panelTab: 'network' })).toContain('S1 A B C D E S2');
  });
  test('needs two servers for sides, and offers one to nine', () => {
    const read = text({ panelTab: 'network', size: 1, servers: sceneServers.slice(0, 2) });
    expect(read).not.toContain('Cut into sides');
    expect(read).toMatch(/1 2 3 4 5 6 7 8 9 Seed 4711 Same seed again New seed/);
  });
});

describe('a client’s card', () => {
  const { network } = scene;
  const card = (changes: Partial<State['network']> = {}) =>
    inspect({ kind: 'client', client: 1 }, { network: { ...network, ...changes } });
  const on = (options: Partial<typeof network.options>) => ({ options: { ...network.options, ...options } });

  test('has the six ways, and the dials and options that Network and Rules leave out', () => {
    const settings = [
      ...catalog.settings.filter(({ of }) => of),
      ...catalog.options.filter(({ group }) => group === 'clients').map(({ label, help }) => ({ label, words: help })),
    ];
    for (const { words } of [...catalog.readModes, ...settings]) expect(card()).toContain(words);
  });
  test('warns of retries without sessions, also where one client alone retries', () => {
    const clients = [{}, { dials: { retries: 2 } }];
    expect(card()).not.toContain('executed twice');
    expect(card({ clients })).toContain('can be executed twice. Set apart for C2.');
    expect(card({ clients, ...on({ sessions: true }) })).not.toContain('executed twice');
  });
  test('warns of leases that cannot work', () => {
    expect(card({ reads: 'lease' })).toContain('Leases are off');
    expect(card(on({ leases: true }))).toContain('Loyal voters are off, so reads by lease fall back');
    expect(card(on({ leases: true, stickiness: true }))).not.toContain('Loyal voters are off');
  });
  test('says so where the client has not come yet', () => {
    expect(inspect({ kind: 'client', client: 3 })).toContain('This client is not there');
  });
});
