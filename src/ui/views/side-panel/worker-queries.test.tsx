/** What the panels say to an answer: rendered with the answer itself, as no worker answers here. */
import { screen } from '@testing-library/react';
import type { ReactElement } from 'react';
import { describe, expect, test } from 'vitest';
import type { MutantId } from '../../../raft/mutants/index.ts';
import type { BranchInfo, State } from '../../store/index.ts';
import { scene, makeServer, sceneServers } from '../../testing/scene.ts';
import { renderView, textOf } from '../../testing/render-view.ts';
import { BranchDifferences } from './inspect/BranchComparison.tsx';
import { serverChangesOf } from './inspect/BeforeAfter.tsx';
import { EventCard } from './inspect/InspectEvent.tsx';
import { KnowledgeList } from './inspect/server-knowledge.tsx';
import { NextEventChoices } from './next-events/NextEvents.tsx';
import { RuleBoxes } from './rules/RulesTab.tsx';
import {
  sampleChoices,
  sampleComparison,
  sampleRuleCounts,
  voteDetail,
  voteExplanation,
  sampleKnowledge,
  longExplanation,
  noLeaderExplanation,
  notCommittedExplanation,
  voteEvent,
} from './testing/query-results.ts';
import { whyQueryFor } from '../../components/why-query.ts';
import { previousCause, firstEffect } from './why/explanation.ts';
import { ExplanationView } from './why/WhyTab.tsx';

const text = (view: ReactElement, changes: Partial<State> = {}) => textOf(renderView(view, changes));
const nothing = () => undefined;

describe('Why?', () => {
  test('tells the story in order, the event last, then its rule and what it led to', () => {
    const read = text(<ExplanationView story={voteExplanation} at={-1} onJump={nothing} />);
    expect(read).toMatch(/S3 votes for S4 1\.283 s, event 141/);
    expect(read).toMatch(
      /1\.104 .*1\.270 .*1\.283 .*Election restriction \(§5\.4\.1, diss\. §3\.6\.1\) · RV-3.*Effects 1\.298/,
    );
  });
  test('draws faults as red squares, causes hollow and the event solid', () => {
    const view = renderView(<ExplanationView story={voteExplanation} at={-1} onJump={nothing} />);
    const marks = [...view.querySelectorAll('[data-mark]')].map((mark) => mark.getAttribute('data-mark'));
    expect(marks.slice(0, 3)).toEqual(['fault', 'hollow', 'solid']);
  });
  test('shows where it began and the last four steps; the others on request', () => {
    const view = renderView(
      <ExplanationView story={{ ...longExplanation, effects: [], inFlight: [] }} at={-1} onJump={nothing} />,
    );
    expect(view.querySelectorAll('[data-mark]')).toHaveLength(5);
    expect(screen.getByRole('button', { name: 'Show 3 more' })).toBeVisible();
    expect(view).toHaveTextContent('0.510');
    expect(view).not.toHaveTextContent('0.520');
  });
  test('marks the step at which the reader stands', () => {
    renderView(<ExplanationView story={voteExplanation} at={133} onJump={nothing} />);
    expect(screen.getByRole('button', { current: 'step' })).toHaveAccessibleName(/^1\.270 s/);
  });
  test('names every server whose acknowledgement is missing', () => {
    const read = text(<ExplanationView story={notCommittedExplanation} at={-1} onJump={nothing} />);
    expect(read).toMatch(/Entry 6 is not committed.*Why not\?.*S3 .*S4 .*S5 /);
    expect(read).toMatch(/Origin 1\.010/);
  });
  test('says why there is no leader where no event answers', () =>
    expect(text(<ExplanationView story={noLeaderExplanation} at={-1} onJump={nothing} />)).toMatch(
      /The cluster has no leader.*Why not\?/,
    ));
  test('is true of the moment of the answer, and says which, while the run goes on', () => {
    expect(
      text(<ExplanationView story={noLeaderExplanation} at={-1} onJump={nothing} />, {
        clock: scene.clock + 500_000,
        playing: true,
      }),
    ).toMatch(/Why not\? At 1\.288 s: .*S5’s election timer will expire next, in 12 ms/);
  });
  test('asks about whatever is selected', () => {
    expect(whyQueryFor({ kind: 'server', server: 3 })).toEqual({ about: 'role', server: 3 });
    expect(whyQueryFor({ kind: 'entry', server: 1, index: 6, term: 3 })).toEqual(notCommittedExplanation.query);
    expect(whyQueryFor({ kind: 'event', event: 140 })).toEqual(voteExplanation.query);
    expect(whyQueryFor({ kind: 'none' })).toBeNull();
  });
  test('walks one cause back and one effect on', () => {
    expect([previousCause(voteExplanation), firstEffect(voteExplanation)]).toEqual([133, 144]);
    expect([previousCause(noLeaderExplanation), firstEffect(noLeaderExplanation)]).toEqual([null, null]);
  });
});

describe('Rules', () => {
  const boxes = (only = false, row = voteEvent as typeof voteEvent | null, unsafe: readonly MutantId[] = []) => (
    <RuleBoxes counts={sampleRuleCounts} row={row} only={only} open="" unsafe={unsafe} />
  );
  test('shows the four boxes of Figure 2 with how often each rule held', () => {
    const read = text(boxes());
    expect(read).toMatch(
      /State §5\.1.*PS-1.*RequestVote RPC.*RV-3.*AppendEntries RPC §5\.1–5\.5.*Rules for servers.*CM-1/,
    );
    expect(read).toMatch(/4 of 6 allowed 4 times, rejected 2 times/);
    expect(read).toMatch(/0 of 2 allowed 0 times, rejected 2 times/);
    expect(read).toMatch(/fired 1 time/);
  });
  test('crosses a rule that is off, says what is not asked, and has a menu for every rule that can be', () => {
    const off = boxes(false, voteEvent, ['commitsByCount']);
    expect(renderView(off).querySelectorAll('[data-off]')).toHaveLength(1);
    expect(document.querySelector('[data-off]')).toHaveAttribute('data-rule', 'CM-1');
    expect(text(off)).toMatch(
      /off .*The current-term commit rule is turned off\. A leader counts replicas only for entries from its current term\./,
    );
    expect(renderView(boxes()).querySelector('[data-off]')).toBeNull();
    expect(text(boxes())).not.toContain('is turned off');
    const menus = screen
      .getAllByRole('button', { name: /^Turn .* on or off$/ })
      .map((button) => /\((.*)\)/.exec(button.getAttribute('aria-label')!)![1]);
    expect(menus).toContain('RV-3');
    expect(menus).not.toContain('PS-4');
    expect(new Set(menus).size).toBe(menus.length);
  });
  test('a rule that no moment can report has a dash, not a zero', () =>
    expect(text(boxes())).toMatch(/PS-6 [^§]*? – not counted/));
  test('lights the rules of the event, and on request shows only these', () => {
    expect(renderView(boxes()).querySelectorAll('[data-lit="acted"]')).toHaveLength(1);
    expect(text(boxes(true))).toMatch(/^RequestVote RPC §5\.1–5\.4 Election restriction RV-3 .*S3 at 1\.283: /);
    expect(text(boxes(true))).not.toContain('EL-1');
    expect(text(boxes(true, { ...voteEvent, fired: [] }))).toContain('No rule fired in this event.');
  });
  test('a refusal has a mark of its own', () => {
    const row = { ...voteEvent, fired: [{ rule: 'RV-2', verdict: 'refused', facts: { votedFor: 2 } }] } as const;
    expect(renderView(boxes(false, row)).querySelector('[data-lit="refused"]')).toBeInTheDocument();
  });
});

describe('Inspect', () => {
  test('sets before and after side by side and says what changed', () => {
    const read = text(<EventCard row={voteEvent} detail={voteDetail} story={voteExplanation} />);
    expect(read).toMatch(
      /S3 Before After currentTerm 3 4 changed votedFor none S4 changed Role Follower Follower Timer/,
    );
    expect(read).toMatch(/Timer 61 ms reset to 207 ms changed Log 5 entries 5 entries/);
    expect(read).toMatch(/Causes 1\.104 .*Effects .*Take an action here This is the latest event/);
  });
  test('shows what else changed only where it did', () => {
    const rows = serverChangesOf({
      ...voteDetail,
      after: makeServer(3, { commitIndex: 6, status: 'down', role: 'follower' }),
    });
    expect(rows.filter(({ changed }) => changed).map(({ name }) => name)).toEqual([
      'Status',
      'votedFor',
      'Timer',
      'commitIndex',
    ]);
    expect(serverChangesOf({ ...voteDetail, before: null, after: null })).toEqual([]);
  });
  test('a timer that runs on has not changed', () => {
    const timer = serverChangesOf({ ...voteDetail, timerAfter: voteDetail.timerBefore }).find(
      ({ name }) => name === 'Timer',
    );
    expect(timer).toMatchObject({ before: '61 ms', after: '61 ms', changed: false });
  });
  test('the log shows what came and what went', () => {
    const after = [1, 1, 2, 4];
    const read = text(<EventCard row={voteEvent} detail={{ ...voteDetail, logAfter: after }} story={null} />);
    expect(read).toMatch(/Entries 4 to 5 deleted: 3 3 Entry 4 appended: 4/);
  });
  test('acting in the past says that a branch will open; elsewhere the way there is offered', () => {
    expect(
      text(<EventCard row={voteEvent} detail={null} story={voteExplanation} />, { end: { ...scene.end, events: 900 } }),
    ).toContain('starts a new branch');
    expect(text(<EventCard row={{ ...voteEvent, id: 20 }} detail={null} story={null} />)).toMatch(
      /Go to this event to take an action.*Go to this point/,
    );
  });
  test('offers what can be done to the messages that the event sent', () =>
    expect(text(<EventCard row={voteEvent} detail={null} story={voteExplanation} />)).toMatch(
      /Vote granted from S3 to S4.*Drop Delay… Duplicate S3 Crash/,
    ));
  test('tells what a server knows of the others', () => {
    const read = text(<KnowledgeList known={sampleKnowledge} />);
    expect(read).toMatch(/What S3 knows .*S1.*S2.*S4/);
  });
});

describe('What can happen next', () => {
  test('groups messages, disk and timers; many timers are a row of buttons', () => {
    const read = text(<NextEventChoices choices={sampleChoices} />);
    expect(read).toMatch(
      /Messages .*S3 to S4 .*Deliver Drop .*Disk .*Complete Crash Timers S1’s heartbeat timer .*Fire/,
    );
    expect(read).toMatch(/Fire S2 Fire S3 Fire S4 Fire S5/);
    // What is seen is how speech input asks for it (WCAG 2.5.3).
    expect(screen.getByRole('button', { name: /^Fire S2’s election timer\. Then / })).toBeVisible();
  });
  test('the selected one is marked, and is the one tab stop of the rows', () => {
    const view = renderView(<NextEventChoices choices={sampleChoices} />, {
      selection: { kind: 'message', message: 76 },
    });
    expect(view.querySelectorAll('[data-chosen="true"]')).toHaveLength(1);
    expect(view.querySelectorAll('[data-row][tabindex="0"]')).toHaveLength(1);
  });
  test('says so when nothing can happen', () => {
    expect(
      text(<NextEventChoices choices={[]} />, {
        servers: sceneServers.map((one, id) => (id === 0 ? one : makeServer(id, { status: 'down' }))),
      }),
    ).toBe('All servers are down. Restart a server to continue.');
  });
});

describe('Compare', () => {
  const branch = (id: number, name: string): BranchInfo => ({
    ...{ id, name, parent: id - 1, fork: { events: 141, now: 1_288_000 }, firstCommand: null, leader: null },
    end: { events: 200, now: 1_400_000 },
  });
  const branches = [branch(1, 'As it was'), branch(2, 'Vote dropped')];
  const compared = (changes = {}) => (
    <BranchDifferences comparison={{ ...sampleComparison, ...changes }} branches={branches} shown={2} />
  );
  test('lists what differs now, most telling first, and what does not', () => {
    const read = text(compared());
    expect(read).toMatch(/Comparison at 1\.330 s 1 As it was 2 Vote dropped 4 differences 1 2 .*leader candidate/);
    expect(read).toMatch(/Same in both branches: .*Switch to branch 1 Swap Stop comparing/);
  });
  test('says where they part when nothing differs yet', () =>
    expect(text(compared({ differences: [], at: 1_285_000 }))).toContain(
      'The branches are identical at 1.285 s. The branches diverge at 1.288 s. Go to this point',
    ));
  test('says which one has ended, and offers to run it on', () =>
    expect(text(compared({ aEndsAt: 1_318_000 }))).toContain(
      'Branch 1 ends at 1.318 s, so the comparison uses its final state. Continue this branch',
    ));
});
