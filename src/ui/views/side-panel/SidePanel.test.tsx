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
    expect(read).toMatch(
      /1\.283 S3 votes for S4 S3 has no record of another vote.*RV-3.*1\.270 S4 becomes a candidate in term 4.*EL-1/,
    );
    expect(read).toContain('2 of 141');
  });
  test('are a grid with one tab stop', () => {
    show();
    expect(screen.getByRole('grid').querySelectorAll('[tabindex="0"]')).toHaveLength(1);
  });
  test('mark the selected row', () => {
    show({ selection: { kind: 'event', event: 133 } });
    expect(screen.getByRole('row', { selected: true })).toHaveTextContent('S4 becomes a candidate in term 4');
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
    expect(text({ eventList: { ...empty, server: 3 } })).toMatch(/S3 has no matching events\. Show all/);
  });
});

describe('Inspect', () => {
  test('offers everything there is when nothing is selected', () => {
    const read = inspect({ kind: 'none' });
    expect(read).toMatch(/Select a server, message.*S1 S2 S3 S4 S5.*Vote granted from S3 to S4, term 4/);
    expect(inspect({ kind: 'none' }, { playing: true })).toContain('7 messages in flight. Pause to select one.');
  });
  test('sends a write to the leader, by its number; where nobody leads it says whom a client asks', () => {
    expect(inspect({ kind: 'none' })).toMatch(/Server Presumed leader S1 \(leader\) S2 /);
    expect(inspect({ kind: 'none' })).not.toContain('The client can’t see which server is the leader');
    const leaderless = scene.servers.map((one) => one && { ...one, role: 'follower' as const });
    expect(inspect({ kind: 'none' }, { servers: leaderless })).toContain(
      'The client can’t see which server is the leader',
    );
    expect(inspect({ kind: 'server', server: 1 })).not.toContain('The client can’t see which server is the leader');
  });
  test('shows a server under the names of Figure 2', () => {
    const read = inspect({ kind: 'server', server: 1 });
    expect(read).toMatch(
      /S1, Leader.*Crash Pause Stall Isolate Read here Write here Take a snapshot Set clock speed… Demote to learner Can it be elected\? Send heartbeats now Transfer leadership… Remove from the cluster Replace with a new server /,
    );
    expect(read).toMatch(/currentTerm 3 votedFor S1 log\[\] 7 entries, last term 3/);
    expect(read).toMatch(/commitIndex 5 lastApplied 5 leaderId S1/);
    expect(read).toMatch(
      /nextIndex is the next entry .* known to be replicated on it\. .*nextIndex matchIndex S1 self 7 S2 8 6 S3 6 5/,
    );
    expect(read).toMatch(/Key Value x 2 y 9 z 7/);
    expect(read).toMatch(/q=1 sent to S1 waiting/);
  });
  test('counts a candidate’s votes and offers what makes sense', () => {
    expect(inspect({ kind: 'server', server: 4 })).toMatch(
      /Crash Pause Stall Isolate Time out Read here Write here .*Can it be elected\? .*votes has 1, needs 3/,
    );
    const down = sceneServers.map((one, id) => (id === 2 ? makeServer(2, { status: 'down', since: 1_104_000 }) : one));
    const read = inspect({ kind: 'server', server: 2 }, { servers: down });
    expect(read).toMatch(
      /S2, Down since 1\.104 s Restart Isolate Read here Write here .*S2 with its vote erased .* with an empty disk.*This state was lost in the crash/,
    );
  });
  test('tells what a crash now would lose', () => {
    const durable = { currentTerm: 3, votedFor: 0, lastIndex: 4, sameTo: 4 };
    const writing = sceneServers.map((one, id) =>
      id === 3 ? makeServer(3, { durable, votedFor: 4, writesUnderWay: 1 }) : one,
    );
    const read = inspect({ kind: 'server', server: 3 }, { servers: writing });
    expect(read).toMatch(
      /restart with the older state below\. 1 disk write is in progress\. currentTerm 3 votedFor none log\[\] up to entry 4/,
    );
    expect(read).toContain('Complete disk write');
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
    expect(read).toContain('log[] 2 entries after entry 5, last term 3');
    expect(read).toMatch(/lastIncludedIndex 5 lastIncludedTerm 2 configuration S1–5 contents 1 key-value pair/);
    expect(read).toContain('sending to S5 snapshot 1–5, chunk 3 of 4');
    expect(inspect({ kind: 'server', server: 5 }, all)).toContain(
      'receiving snapshot 1–5 from S1, chunks received: 2 of 4',
    );
    const packed = inspect({ kind: 'entry', server: 1, index: 4, term: 3 }, all);
    expect(packed).toMatch(/in a snapshot on S1 within .* Why can’t entry 4 be sent\?/);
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
      'recently heard from S1 and S2, needs 3 transfer target S2',
    );
    expect(inspect({ kind: 'server', server: 2 }, changes)).toContain(
      'heard from leader recently, so it won’t support another server',
    );
    expect(inspect({ kind: 'server', server: 3 }, changes)).toContain('heard from leader not recently');
    expect(inspect({ kind: 'server', server: 3 })).not.toContain('heard from leader');
  });
  test('shows a message with its fields and what can be done with it', () => {
    const read = inspect({ kind: 'message', message: 76 });
    expect(read).toMatch(/Message m76 RequestVote from S4 to S5, term 4, arrives in 5 milliseconds\./);
    expect(read).toMatch(/Drop Hold Delay… Deliver Duplicate/);
    expect(read).toMatch(/RequestVote from S4 to S5 sent 1\.270 s arrives 1\.293 s/);
    expect(inspect({ kind: 'message', message: 5 })).toContain('This message is no longer in flight.');
  });
  test('shows a link both ways', () => {
    expect(inspect({ kind: 'link', from: 3, to: 1 })).toMatch(
      /Link between S1 and S3.*Heal link Heal S1 to S3 Heal S3 to S1.*S1 to S3 cut S3 to S1 cut/,
    );
    expect(inspect({ kind: 'link', from: 1, to: 2 })).toMatch(
      /Cut both directions Cut S1 to S2 Cut S2 to S1.*S1 to S2 working/,
    );
  });
  test('shows where an entry is and who knows that it is committed', () => {
    const read = inspect({ kind: 'entry', server: 1, index: 6, term: 3 });
    expect(read).toMatch(
      /Entry 6 This entry is not committed yet\..*x=4 stored on S1 and S2 \(2 of 5\) within commitIndex on none/,
    );
    expect(inspect({ kind: 'entry', server: 1, index: 6, term: 9 })).toContain('no longer in any log');
    const entry = { kind: 'entry', server: 1, index: 1, term: 1 } as const;
    expect(inspect(entry)).toMatch(/within commitIndex on S1, /);
    const crashed = sceneServers.map((one, id) => (id === 1 ? makeServer(1, { status: 'down' }) : one));
    expect(inspect(entry, { servers: crashed })).toMatch(/stored on S1, .* within commitIndex on S2/);
  });
  test('says of what is not committed that servers take it for that, where a rule is off', () => {
    const entries = scene.logs.entries.map((one) => ({ ...one, committed: false, majority: true }));
    const read = inspect({ kind: 'entry', server: 1, index: 1, term: 1 }, { logs: { ...scene.logs, entries } });
    expect(read).toMatch(/stored on a majority, but it is not committed yet\. .* treated as committed by S1, /);
    expect(read).not.toContain('within commitIndex');
  });
  test('does not call an entry from the starting logs uncommitted', () => {
    const entries = scene.logs.entries.map((one) => ({ ...one, historyUnknown: true as const }));
    const read = inspect({ kind: 'entry', server: 1, index: 6, term: 3 }, { logs: { ...scene.logs, entries } });
    expect(read).toContain('Is entry 6 safe?');
    expect(read).not.toMatch(/not committed/i);
  });
  test('shows an event with the rule and its section', () =>
    expect(inspect({ kind: 'event', event: 140 })).toMatch(
      /S3 votes for S4 1\.283 s, event 141.*Election restriction \(§5\.4\.1, diss\. §3\.6\.1\) · RV-3/,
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
    expect(read).toContain('All five safety properties hold. They are checked after every event (141 so far).');
    expect(read).toMatch(
      /Election Safety holds.*Leader Append-Only.*Log Matching.*Leader Completeness.*State Machine Safety/,
    );
    show();
    expect(screen.getAllByRole('img', { name: / holds$/ })).toHaveLength(5);
  });
  test('shows the two events that exclude each other', () => {
    const read = text({ panelTab: 'safety', violations: [violation] });
    expect(read).toMatch(/Two leaders in term 4 This violates Election Safety\./);
    expect(read).toMatch(/1 S4 becomes a candidate in term 4 and votes for itself.*2 S3 votes for S4/);
    expect(read).toMatch(/Election Safety violated 1 time.*Safety violated Show me/);
  });
  test('reports the commit rule by its own name while the five properties hold', () => {
    const early: Violation = { ...violation, check: 'commitRule', index: 2, facts: { unacknowledged: 1 } };
    expect(text({ panelTab: 'safety' })).not.toContain('Commit rule');
    expect(text({ panelTab: 'safety', violations: [early] })).toMatch(
      /State Machine Safety holds.*Commit rule violated 1 time.*not one of the five.*Commit rule violated Show me/,
    );
    expect(text({ panelTab: 'safety', violations: [early, violation] })).toMatch(
      /Two leaders in term 4.*Safety violated Show me/,
    );
  });
  test('says of a rule that is off what it would have asked, and offers the run with it', () => {
    const unsafe = ['commitsByCount'] as const;
    const read = text({ panelTab: 'safety', violations: [violation], unsafe });
    expect(read).toMatch(
      /Commit rule \(§5\.3, §5\.4\.2, diss\. §3\.6\.2\) · CM-1 The current-term commit rule is turned off.*Turn the rule on and replay Compare both runs/,
    );
    expect(text({ panelTab: 'safety', unsafe })).not.toContain('is turned off');
    expect(text({ panelTab: 'safety', violations: [violation] })).not.toContain('Turn the rule on');
  });
  test('goes from pair to pair', () => {
    const two = [violation, { ...violation, check: 'logMatching', index: 2 } as const];
    expect(text({ panelTab: 'safety', violations: two })).toContain('Next violation (1 of 2)');
  });
  test('is in sight in every tab', () => {
    for (const panelTab of ['events', 'inspect', 'safety', 'network'] as const) {
      show({ panelTab });
      expect(
        within(screen.getByRole('region', { name: 'Safety properties' })).getByRole('img', {
          name: 'Election Safety holds',
        }),
      ).toBeVisible();
    }
  });
});

describe('Network', () => {
  test('has every dial but the clients’ with its field, and a verdict', () => {
    const read = text({ panelTab: 'network' });
    expect(screen.getAllByRole('slider')).toHaveLength(10);
    expect(read).toContain(
      'A round trip can take 48 ms and the minimum election timeout is only 150 ms, so elections may need several attempts.',
    );
  });
  test('lists what is cut, and heals it', () => {
    expect(text({ panelTab: 'network' })).toMatch(/Heal all S1 and S3 cut in both directions Heal/);
    const network = { ...scene.network, cuts: [[2, 1]] as const, sides: [] };
    expect(text({ panelTab: 'network', network })).toContain('S1 and S2 cut from S2 to S1');
    expect(text({ panelTab: 'network', network: { ...network, cuts: [] } })).toContain('All links are working.');
  });
  test('starts from the sides there are', () => {
    show({ panelTab: 'network' });
    for (const [i, name] of ['A', 'A', 'B', 'B', 'B'].entries())
      expect(
        within(screen.getByRole('radiogroup', { name: `Side for S${i + 1}` })).getByRole('radio', { name }),
      ).toBeChecked();
    expect(text({ panelTab: 'network' })).toContain('S1 A B C D E S2');
  });
  test('needs two servers for sides, and offers one to nine', () => {
    const read = text({ panelTab: 'network', size: 1, servers: sceneServers.slice(0, 2) });
    expect(read).not.toContain('Apply partition');
    expect(read).toMatch(/1 2 3 4 5 6 7 8 9 Seed 4711 Rerun with the same seed New seed/);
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
      ...catalog.options
        .filter(({ group }) => group === 'clients')
        .map(({ label, help }) => ({ label, description: help })),
    ];
    for (const { description } of [...catalog.readModes, ...settings]) expect(card()).toContain(description);
  });
  test('warns of retries without sessions, also where one client alone retries', () => {
    const clients = [{}, { dials: { retries: 2 } }];
    expect(card()).not.toContain('executed twice');
    expect(card({ clients })).toContain('can be executed twice. This setting is overridden for C2.');
    expect(card({ clients, ...on({ sessions: true }) })).not.toContain('executed twice');
  });
  test('warns of leases that cannot work', () => {
    expect(card({ reads: 'lease' })).toContain('Leader leases are off');
    expect(card(on({ leases: true }))).toContain('Leader stickiness is off, so lease reads fall back');
    expect(card(on({ leases: true, stickiness: true }))).not.toContain('Leader stickiness is off');
  });
  test('says so where the client has not come yet', () => {
    expect(inspect({ kind: 'client', client: 3 })).toContain('This client does not exist');
  });
});
