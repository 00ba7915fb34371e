import { screen, within } from '@testing-library/react';
import { beforeEach, describe, expect, test } from 'vitest';
import type { Violation } from '../../../sim/state/types.ts';
import { catalog, type State } from '../../store/index.ts';
import { sampleState, makeServer, sampleServers } from '../../testing/scene.ts';
import { renderView, textOf } from '../../testing/render-view.ts';
import { SidePanel } from './SidePanel.tsx';

const show = (changes: Partial<State> = {}) => renderView(<SidePanel />, changes);
const text = (changes: Partial<State> = {}) => textOf(show(changes));
const inspect = (selection: State['selection'], changes: Partial<State> = {}) =>
  text({ panelTab: 'inspect', selection, ...changes });

// The tabs are loaded lazily, so wait until the Events tab shows its count for the test scene. From then on, tabs
// render synchronously.
beforeEach(async () => {
  show();
  await screen.findByText('2 of 141', { exact: false }, { timeout: 60_000 });
});

describe('the Events tab', () => {
  test('lists events newest first, each with its reason and rule', () => {
    const panelText = text();
    expect(panelText).toMatch(
      /1\.283 S3 votes for S4 S3 has no record of another vote.*RV-3.*1\.270 S4 becomes a candidate in term 4.*EL-1/,
    );
    expect(panelText).toContain('2 of 141');
  });
  test('is a grid with one tab stop', () => {
    show();
    expect(screen.getByRole('grid').querySelectorAll('[tabindex="0"]')).toHaveLength(1);
  });
  test('marks the selected row', () => {
    show({ selection: { kind: 'event', event: 133 } });
    expect(screen.getByRole('row', { selected: true })).toHaveTextContent('S4 becomes a candidate in term 4');
  });
  test('offers a filter for the selected server', () => {
    expect(text({ selection: { kind: 'server', server: 4 } })).toContain('Only S4');
    expect(text()).not.toContain('Only S');
  });
  test('shows the number of newer events that are not listed yet', () =>
    expect(text({ eventList: { ...sampleState.eventList, pendingRowCount: 1200 } })).toContain('1,200 newer'));
  test('explains an empty list, and offers to clear the filter', () => {
    const emptyList = { ...sampleState.eventList, rows: [], matchCount: 0 };
    expect(text({ eventList: { ...emptyList, totalCount: 0 } })).toContain('Nothing has happened yet.');
    expect(text({ eventList: { ...emptyList, filter: 'faults' } })).toMatch(/No faults in this run\. Show all/);
    expect(text({ eventList: { ...emptyList, server: 3 } })).toMatch(/S3 has no matching events\. Show all/);
  });
});

describe('the Inspect tab', () => {
  test('lists the servers and messages when nothing is selected', () => {
    const panelText = inspect({ kind: 'none' });
    expect(panelText).toMatch(/Select a server, message.*S1 S2 S3 S4 S5.*Vote granted from S3 to S4, term 4/);
    expect(inspect({ kind: 'none' }, { playing: true })).toContain('7 messages in flight. Pause to select one.');
  });
  test('sends a write to the leader by default, and explains how the client picks a server if there is no leader', () => {
    expect(inspect({ kind: 'none' })).toMatch(/Server Presumed leader S1 \(leader\) S2 /);
    expect(inspect({ kind: 'none' })).not.toContain('The client can’t see which server is the leader');
    const leaderlessServers = sampleState.servers.map((item) => item && { ...item, role: 'follower' as const });
    expect(inspect({ kind: 'none' }, { servers: leaderlessServers })).toContain(
      'The client can’t see which server is the leader',
    );
    expect(inspect({ kind: 'server', server: 1 })).not.toContain('The client can’t see which server is the leader');
  });
  test('shows a server’s actions, and its state with the names from Figure 2', () => {
    const panelText = inspect({ kind: 'server', server: 1 });
    expect(panelText).toMatch(
      /S1, Leader.*Crash Pause Stall Isolate Read here Write here Take a snapshot Set clock speed… Demote to learner Can it be elected\? Send heartbeats now Transfer leadership… Remove from the cluster Replace with a new server /,
    );
    expect(panelText).toMatch(/currentTerm 3 votedFor S1 log\[\] 7 entries, last term 3/);
    expect(panelText).toMatch(/commitIndex 5 lastApplied 5 leaderId S1/);
    expect(panelText).toMatch(
      /nextIndex is the next entry .* known to be replicated on it\. .*nextIndex matchIndex S1 self 7 S2 8 6 S3 6 5/,
    );
    expect(panelText).toMatch(/Key Value x 2 y 9 z 7/);
    expect(panelText).toMatch(/q=1 sent to S1 waiting/);
  });
  test('shows a candidate’s vote count, and only the actions that apply to a server’s status', () => {
    expect(inspect({ kind: 'server', server: 4 })).toMatch(
      /Crash Pause Stall Isolate Time out Read here Write here .*Can it be elected\? .*votes has 1, needs 3/,
    );
    const serversWithCrash = sampleServers.map((item, id) =>
      id === 2 ? makeServer(2, { status: 'down', statusChangedAt: 1_104_000 }) : item,
    );
    const panelText = inspect({ kind: 'server', server: 2 }, { servers: serversWithCrash });
    expect(panelText).toMatch(
      /S2, Down since 1\.104 s Restart Isolate Read here Write here .*S2 with its vote erased .* with an empty disk.*This state was lost in the crash/,
    );
  });
  test('shows the state that a crash would lose', () => {
    const durable = { currentTerm: 3, votedFor: 0, lastIndex: 4, lastIndexMatchingMemory: 4 };
    const serversWithPendingWrite = sampleServers.map((item, id) =>
      id === 3 ? makeServer(3, { durable, votedFor: 4, pendingWriteCount: 1 }) : item,
    );
    const panelText = inspect({ kind: 'server', server: 3 }, { servers: serversWithPendingWrite });
    expect(panelText).toMatch(
      /restart with the older state below\. 1 disk write is in progress\. currentTerm 3 votedFor none log\[\] up to entry 4/,
    );
    expect(panelText).toContain('Complete disk write');
  });
  test('shows stored, outgoing and incoming snapshots', () => {
    const snapshot = { term: 2, configuration: { voters: [1, 2, 3, 4, 5], outgoing: [], learners: [] }, keys: 1 };
    // S1 is sending S5 chunk 3 of 4 of a snapshot that ends at index 5.
    const outgoingSnapshots = [{ to: 5, last: 5, chunkNumber: 3, chunkCount: 4, chunkSize: 10 }];
    const leader = { role: 'leader', lastIndex: 7, nextIndex: [0, 8], matchIndex: [0, 7], outgoingSnapshots } as const;
    const laggingFollower = {
      lastIndex: 0,
      commitIndex: 0,
      incomingSnapshot: { lastIncludedIndex: 5, receivedLength: 20 },
    };
    const changedServers = new Map([
      [1, makeServer(1, { ...leader, snapshotIndex: 5, snapshot })],
      [5, makeServer(5, laggingFollower)],
    ]);
    const snapshotState = { servers: sampleServers.map((item, id) => changedServers.get(id) ?? item) };
    const panelText = inspect({ kind: 'server', server: 1 }, snapshotState);
    expect(panelText).toContain('log[] 2 entries after entry 5, last term 3');
    expect(panelText).toMatch(/lastIncludedIndex 5 lastIncludedTerm 2 configuration S1–5 contents 1 key-value pair/);
    expect(panelText).toContain('sending to S5 snapshot 1–5, chunk 3 of 4');
    expect(inspect({ kind: 'server', server: 5 }, snapshotState)).toContain(
      'receiving snapshot 1–5 from S1, chunks received: 2 of 4',
    );
    const compactedEntryText = inspect({ kind: 'entry', server: 1, index: 4, term: 3 }, snapshotState);
    expect(compactedEntryText).toMatch(/in a snapshot on S1 within .* Why can’t entry 4 be sent\?/);
    expect(inspect({ kind: 'entry', server: 2, index: 4, term: 3 }, snapshotState)).toContain('Why is entry 4 here?');
  });
  test('shows the state for CheckQuorum, leadership transfer and leader stickiness', () => {
    const options = { ...sampleState.network.options, stickiness: true };
    // `transferee` is the target of the leadership transfer.
    const serversWithLeaderState = sampleServers.map((item, id) =>
      id === 1
        ? makeServer(1, { role: 'leader', respondedServers: [1, 2], transferee: 2 })
        : id === 2
          ? makeServer(2, { hasRecentLeaderContact: true })
          : item,
    );
    const changes = { servers: serversWithLeaderState, network: { ...sampleState.network, options } };
    expect(inspect({ kind: 'server', server: 1 }, changes)).toContain(
      'recently heard from S1 and S2, needs 3 transfer target S2',
    );
    expect(inspect({ kind: 'server', server: 2 }, changes)).toContain(
      'heard from leader recently, so it won’t support another server',
    );
    expect(inspect({ kind: 'server', server: 3 }, changes)).toContain('heard from leader not recently');
    expect(inspect({ kind: 'server', server: 3 })).not.toContain('heard from leader');
  });
  test('shows a message’s fields and actions', () => {
    const panelText = inspect({ kind: 'message', message: 76 });
    expect(panelText).toMatch(/Message m76 RequestVote from S4 to S5, term 4, arrives in 5 milliseconds\./);
    expect(panelText).toMatch(/Drop Hold Delay… Deliver Duplicate/);
    expect(panelText).toMatch(/RequestVote from S4 to S5 sent 1\.270 s arrives 1\.293 s/);
    expect(inspect({ kind: 'message', message: 5 })).toContain('This message is no longer in flight.');
  });
  test('shows the status of a link in both directions', () => {
    expect(inspect({ kind: 'link', from: 3, to: 1 })).toMatch(
      /Link between S1 and S3.*Heal link Heal S1 to S3 Heal S3 to S1.*S1 to S3 cut S3 to S1 cut/,
    );
    expect(inspect({ kind: 'link', from: 1, to: 2 })).toMatch(
      /Cut both directions Cut S1 to S2 Cut S2 to S1.*S1 to S2 working/,
    );
  });
  test('shows which servers store an entry, and which know that it is committed', () => {
    const panelText = inspect({ kind: 'entry', server: 1, index: 6, term: 3 });
    expect(panelText).toMatch(
      /Entry 6 This entry is not committed yet\..*x=4 stored on S1 and S2 \(2 of 5\) within commitIndex on none/,
    );
    expect(inspect({ kind: 'entry', server: 1, index: 6, term: 9 })).toContain('no longer in any log');
    const entry = { kind: 'entry', server: 1, index: 1, term: 1 } as const;
    expect(inspect(entry)).toMatch(/within commitIndex on S1, /);
    const serversWithCrashedLeader = sampleServers.map((item, id) =>
      id === 1 ? makeServer(1, { status: 'down' }) : item,
    );
    expect(inspect(entry, { servers: serversWithCrashedLeader })).toMatch(/stored on S1, .* within commitIndex on S2/);
  });
  test('says "treated as committed" if a commitIndex covers an uncommitted entry', () => {
    const entries = sampleState.logs.entries.map((item) => ({ ...item, committed: false, isOnMajority: true }));
    const panelText = inspect(
      { kind: 'entry', server: 1, index: 1, term: 1 },
      { logs: { ...sampleState.logs, entries } },
    );
    expect(panelText).toMatch(/stored on a majority, but it is not committed yet\. .* treated as committed by S1, /);
    expect(panelText).not.toContain('within commitIndex');
  });
  test('does not call an entry from the starting logs uncommitted', () => {
    const entries = sampleState.logs.entries.map((item) => ({ ...item, isCommitStatusUnknown: true as const }));
    const panelText = inspect(
      { kind: 'entry', server: 1, index: 6, term: 3 },
      { logs: { ...sampleState.logs, entries } },
    );
    expect(panelText).toContain('Is entry 6 safe?');
    expect(panelText).not.toMatch(/not committed/i);
  });
  test('shows an event with the rule and its section', () =>
    expect(inspect({ kind: 'event', event: 140 })).toMatch(
      /S3 votes for S4 1\.283 s, event 141.*Election restriction \(§5\.4\.1, diss\. §3\.6\.1\) · RV-3/,
    ));
  test('explains that a selected server does not exist', () =>
    expect(inspect({ kind: 'server', server: 9 })).toContain('This server does not exist in this run.'));
});

describe('the Safety tab', () => {
  const violation: Violation = {
    ...{ check: 'electionSafety', event: 140, conflictingEvent: 133, servers: [2, 4], index: 0, term: 4, facts: {} },
  };
  test('lists the five properties, each with a check mark', () => {
    const panelText = text({ panelTab: 'safety' });
    expect(panelText).toContain('All five safety properties hold. They are checked after every event (141 so far).');
    expect(panelText).toMatch(
      /Election Safety holds.*Leader Append-Only.*Log Matching.*Leader Completeness.*State Machine Safety/,
    );
    show();
    expect(screen.getAllByRole('img', { name: / holds$/ })).toHaveLength(5);
  });
  test('shows the two conflicting events of a violation', () => {
    const panelText = text({ panelTab: 'safety', violations: [violation] });
    expect(panelText).toMatch(/Two leaders in term 4 This violates Election Safety\./);
    expect(panelText).toMatch(/1 S4 becomes a candidate in term 4 and votes for itself.*2 S3 votes for S4/);
    expect(panelText).toMatch(/Election Safety violated 1 time.*Safety violated Show me/);
  });
  test('reports the commit rule by its own name while the five properties hold', () => {
    // The fact `unacknowledged: 1` means that a commitIndex covers an entry that is not committed.
    const commitRuleViolation: Violation = {
      ...violation,
      check: 'commitRule',
      index: 2,
      facts: { unacknowledged: 1 },
    };
    expect(text({ panelTab: 'safety' })).not.toContain('Commit rule');
    expect(text({ panelTab: 'safety', violations: [commitRuleViolation] })).toMatch(
      /State Machine Safety holds.*Commit rule violated 1 time.*not one of the five.*Commit rule violated Show me/,
    );
    expect(text({ panelTab: 'safety', violations: [commitRuleViolation, violation] })).toMatch(
      /Two leaders in term 4.*Safety violated Show me/,
    );
  });
  test('describes a disabled rule after a violation, and offers a replay with the rule on', () => {
    const disabledRules = ['commitsByCount'] as const;
    const panelText = text({ panelTab: 'safety', violations: [violation], disabledRules });
    expect(panelText).toMatch(
      /Commit rule \(§5\.3, §5\.4\.2, diss\. §3\.6\.2\) · CM-1 The current-term commit rule is turned off.*Turn the rule on and replay Compare both runs/,
    );
    expect(text({ panelTab: 'safety', disabledRules })).not.toContain('is turned off');
    expect(text({ panelTab: 'safety', violations: [violation] })).not.toContain('Turn the rule on');
  });
  test('offers to step through several violations', () => {
    const twoViolations = [violation, { ...violation, check: 'logMatching', index: 2 } as const];
    expect(text({ panelTab: 'safety', violations: twoViolations })).toContain('Next violation (1 of 2)');
  });
  test('has a summary that is visible in every tab', () => {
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

describe('the Network tab', () => {
  test('shows a slider for every setting except the client settings, and assesses the timing', () => {
    const panelText = text({ panelTab: 'network' });
    expect(screen.getAllByRole('slider')).toHaveLength(10);
    expect(panelText).toContain(
      'A round trip can take 48 ms and the minimum election timeout is only 150 ms, so elections may need several attempts.',
    );
  });
  test('lists the cut links, with buttons to heal them', () => {
    expect(text({ panelTab: 'network' })).toMatch(/Heal all S1 and S3 cut in both directions Heal/);
    const network = { ...sampleState.network, cuts: [[2, 1]] as const, sides: [] };
    expect(text({ panelTab: 'network', network })).toContain('S1 and S2 cut from S2 to S1');
    expect(text({ panelTab: 'network', network: { ...network, cuts: [] } })).toContain('All links are working.');
  });
  test('preselects the sides of the current partition', () => {
    show({ panelTab: 'network' });
    for (const [i, name] of ['A', 'A', 'B', 'B', 'B'].entries())
      expect(
        within(screen.getByRole('radiogroup', { name: `Side for S${i + 1}` })).getByRole('radio', { name }),
      ).toBeChecked();
    expect(text({ panelTab: 'network' })).toContain('S1 A B C D E S2');
  });
  test('hides the partition form for a single server, and offers cluster sizes from 1 to 9', () => {
    const panelText = text({ panelTab: 'network', serverCount: 1, servers: sampleServers.slice(0, 2) });
    expect(panelText).not.toContain('Apply partition');
    expect(panelText).toMatch(/1 2 3 4 5 6 7 8 9 Seed 4711 Rerun with the same seed New seed/);
  });
});

describe('the client inspector', () => {
  const { network } = sampleState;
  const clientText = (changes: Partial<State['network']> = {}) =>
    inspect({ kind: 'client', client: 1 }, { network: { ...network, ...changes } });
  const withOptions = (options: Partial<typeof network.options>) => ({ options: { ...network.options, ...options } });

  test('shows every read mode, client setting and client option', () => {
    const settings = [
      ...catalog.settings.filter(({ scope: settingScope }) => settingScope),
      ...catalog.options
        .filter(({ group }) => group === 'clients')
        .map(({ label, help }) => ({ label, description: help })),
    ];
    for (const { description } of [...catalog.readModes, ...settings]) expect(clientText()).toContain(description);
  });
  test('warns about retries without sessions, even if only one client retries', () => {
    // Only C2 overrides the number of retries.
    const clients = [{}, { settings: { retries: 2 } }];
    expect(clientText()).not.toContain('executed twice');
    expect(clientText({ clients })).toContain('can be executed twice. This setting is overridden for C2.');
    expect(clientText({ clients, ...withOptions({ sessions: true }) })).not.toContain('executed twice');
  });
  test('warns when lease reads fall back to ReadIndex', () => {
    expect(clientText({ defaultReadMode: 'lease' })).toContain('Leader leases are off');
    expect(clientText(withOptions({ leases: true }))).toContain('Leader stickiness is off, so lease reads fall back');
    expect(clientText(withOptions({ leases: true, stickiness: true }))).not.toContain('Leader stickiness is off');
  });
  test('explains that a selected client does not exist', () => {
    expect(inspect({ kind: 'client', client: 3 })).toContain('This client does not exist');
  });
});
