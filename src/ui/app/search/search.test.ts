/** @module-tag slow */
import { beforeAll, describe, expect, test } from 'vitest';
import { LESSONS, SYLLABUS_TOPICS, LESSON_PLANS } from '../../../content/lessons/index.ts';
import { QUIZ } from '../../../content/quiz/index.ts';
import { GLOSSARY } from '../../../content/glossary/index.ts';
import { loadLibrary } from '../../store/scenarios/library.ts';
import { buildSearchEntries, type SearchEntry } from '../../views/search/entries.ts';
import { type SearchFunction, createSearch } from '../../views/search/results.ts';
import { searchText } from '../../views/search/text.ts';
import { searchableActions } from './searchable-actions.ts';

const TOPICS = GLOSSARY.flatMap(({ entries }) => entries);
let entries: readonly SearchEntry[];
let find: SearchFunction;

beforeAll(async () => {
  const syllabus = { topics: SYLLABUS_TOPICS, lessons: LESSONS, plans: LESSON_PLANS, quiz: QUIZ };
  entries = buildSearchEntries({
    syllabus,
    library: await loadLibrary(),
    // The argument says whether the computer is a Mac.
    searchableActions: searchableActions(false),
    lesson: null,
  });
  find = createSearch(entries, GLOSSARY);
});

/** Returns the id of the top result in each group. */
const topResultIds = (query: string) => find(query).groups.map(({ hits }) => hits[0]!.entry.id);

test.each([
  ['add a server', 'addServer'],
  ['seed', 'seed'],
  ['export png', 'export'],
  ['embed', 'export'],
  ['can an entry be lost', 'committedEntryLost'],
  ['poll', 'page/teach'],
  ['zoom in', 'zoomIn'],
])('“%s” leads to a control that is not on the screen', (query, id) => {
  expect(topResultIds(query).map((result) => result.replace('action/', ''))).toContain(id);
});

test('citations are spelled out', () => {
  expect(searchText.citation('§5.3, §5.4.2, diss. §3.6.2')).toBe(
    'See §5.3 and §5.4.2 of the Raft paper, or §3.6.2 of Ongaro’s dissertation.',
  );
  expect(searchText.citation('§7, diss. §5')).toBe('See §7 of the Raft paper, or chapter 5 of Ongaro’s dissertation.');
  expect(searchText.citation('diss. §9.6')).toBe('See §9.6 of Ongaro’s dissertation.');
  expect(searchText.citation('Figure 2, diss. §3.8, diss. §4.4, etcd FAQ')).toBe(
    'See Figure 2 of the Raft paper, or §3.8 and §4.4 of Ongaro’s dissertation. Additional source: etcd FAQ.',
  );
  expect(searchText.citation('Gilbert and Lynch, 2002')).toBe('Source: Gilbert and Lynch, 2002.');
});

describe('glossary terms', () => {
  test.each([
    ['quorum', 'Majority', 'lesson/a-majority'],
    ['majority', 'Majority', 'lesson/a-majority'],
    ['split vote', 'Split vote', 'lesson/split-vote'],
    ['heartbeat', 'Heartbeat', 'lesson/losing-a-leader/heartbeats'],
    ['conflict', 'Conflicting entries', 'lesson/figure-7'],
    ['up-to-date', 'Election restriction', 'lesson/the-whole-log'],
    ['partition', 'Network partition', 'lesson/minority-partition'],
    ['network split', 'Network partition', 'lesson/minority-partition'],
    ['odd number', 'Cluster size', 'lesson/sizes'],
    ['higher term', 'Higher term', 'lesson/deposed-leader/s1-steps-down'],
    ['stale read', 'Stale read', 'lesson/stale-read'],
    ['linearizable', 'Linearizability', 'lesson/stale-read'],
    ['read index', 'ReadIndex', 'lesson/ask-a-majority'],
    ['lease', 'Leader lease', 'lesson/leases'],
    ['stale leader', 'Stale leader', 'lesson/losing-a-leader'],
    ['split brain', 'Stale leader', 'lesson/losing-a-leader'],
    ['leader election', 'Leader election', 'lesson/normal-election'],
    ['consensus', 'Consensus', 'lesson/several-copies'],
    ['what is a quorum', 'Majority', 'lesson/a-majority'],
    ['timeout', 'Election timeout', 'lesson/random-timeouts'],
    ['log', 'Log replication', 'lesson/log-replication'],
    ['log replication', 'Log replication', 'lesson/log-replication'],
    ['safety', 'Safety', 'lesson/the-whole-log'],
    ['liveness', 'Liveness', 'lesson/random-timeouts'],
    ['commit', 'Committed', 'lesson/log-replication'],
    ['committed', 'Committed', 'lesson/log-replication'],
    ['apply', 'Applied', 'lesson/log-replication/who-applied'],
    ['state machine', 'State machine', 'lesson/an-ordered-log'],
    ['exactly once', 'Exactly-once semantics', 'lesson/send-it-again'],
    ['duplicate', 'Duplicate command', 'question/q14'],
    ['fail-stop', 'Crash', 'lesson/heals-itself'],
    ['CAP', 'CAP theorem', 'lesson/minority-partition'],
    ['pre-vote', 'PreVote', 'lesson/back-with-term-17'],
    ['check quorum', 'CheckQuorum', 'lesson/counting-leader'],
    ['TimeoutNow', 'Leadership transfer', 'lesson/handing-over'],
    ['snapshot', 'Snapshot', 'lesson/what-may-go'],
    ['log compaction', 'Snapshot', 'lesson/what-may-go'],
    ['membership change', 'Membership change', 'lesson/members-in-two-minutes'],
    ['joint consensus', 'Joint consensus', 'lesson/both-must-agree'],
  ])('%s finds the term %s and %s', (query, topic, expectedResultId) => {
    expect(find(query).glossaryTopic?.name).toBe(topic);
    expect(topResultIds(query)).toContain(expectedResultId);
  });

  test.each([
    ['Byzantine', '§2, diss. §11.1'],
    ['Paxos', '§3, diss. §11.1'],
    ['Zab', '§10, diss. §11.1'],
    ['Viewstamped Replication', '§10, diss. §11.1'],
  ])('%s, which is not simulated, cites %s', (query, section) => {
    const { glossaryTopic } = find(query);
    expect(glossaryTopic?.section).toBe(section);
    expect(glossaryTopic?.definition).toContain('Raftarium does not simulate');
  });

  test('every name and alias leads to exactly one term', () => {
    const names = TOPICS.flatMap(({ name, aliases }) => [name, ...aliases]).map((name) => name.toLowerCase());
    expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
    // The term doesn't depend on the entries, and ranking them for every name would be slow.
    const findTerm = createSearch([], GLOSSARY);
    expect(
      TOPICS.filter((topic) => [topic.name, ...topic.aliases].some((name) => findTerm(name).glossaryTopic !== topic)),
    ).toEqual([]);
  });

  test('every link has a target', () => {
    const ids = new Set(entries.map(({ id }) => id));
    expect(TOPICS.flatMap(({ links }) => links).filter((link) => !ids.has(link))).toEqual([]);
  });
});

test.each([
  ['quorom', 'quorum'],
  ['Quorums', 'quorum'],
  ['up to date', 'up-to-date'],
  ['SPLIT-VOTES', 'split vote'],
  ['hartbeat', 'heartbeat'],
  ['partitons', 'partition'],
  ['bizantine', 'byzantine'],
  ['snapshots', 'snapshot'],
  ['prevote', 'pre-vote'],
])('%s has the same results as %s', (query, equivalentQuery) => {
  expect(find(query).glossaryTopic).toBe(find(equivalentQuery).glossaryTopic);
  expect(find(query).glossaryTopic).not.toBeNull();
  expect(topResultIds(query)).toEqual(topResultIds(equivalentQuery));
});

test('rules, scenarios, questions and actions are found by their own words', () => {
  expect(topResultIds('RV-3')[0]).toBe('rule/RV-3');
  expect(topResultIds('Figure 8')).toContain('scenario/figure-8');
  // The ids of actions start with `action/`.
  expect(topResultIds('bookmark')[0]).toBe('action/bookmark');
  expect(topResultIds('crash')).toContain('action/crash');
  expect(topResultIds('share')[0]).toBe('action/share');
  expect(topResultIds('add a server')[0]).toBe('action/addServer');
  expect(topResultIds('buying a sixth')).toEqual(['question/q22/2']);
});

test.each([
  ['snapshot', 'action/compact'],
  ['compaction', 'action/compact'],
  ['PreVote', 'action/option/preVote'],
  ['pre-vote', 'action/option/preVote'],
  ['CheckQuorum', 'action/option/checkQuorum'],
  ['sticky', 'action/option/stickiness'],
  ['leadership transfer', 'action/transfer'],
  ['transfer', 'action/transfer'],
  ['etcd', 'action/setPreset'],
  ['add a server', 'action/addServer'],
  ['remove', 'action/removeServer'],
  ['remove S2', 'action/removeServer'],
  ['replace a server', 'action/replaceServer'],
  ['joint consensus', 'action/changeMembership'],
  ['learner', 'action/addServer'],
  ['demote', 'action/demote'],
  ['promote S4', 'action/promote'],
])('%s finds the action %s', (query, actionId) => {
  const resultIds = find(query).groups.flatMap(({ hits }) => hits.map(({ entry }) => entry.id));
  expect(resultIds).toContain(actionId);
});

test.each([
  ['help', 'page/help'],
  ['legend', 'page/help/legend'],
  ['shortcuts', 'page/help/shortcuts'],
  ['log puzzles', 'page/logEditor'],
  ['model checker', 'page/modelChecker'],
  ['break it', 'page/game'],
  ['saved', 'page/savedScenarios'],
  ['handout', 'page/teach'],
  ['snapshots', 'page/learn/snapshots'],
])('%s finds the page %s', (query, pageId) => expect(topResultIds(query)).toContain(pageId));

test.each(['RV-3', '5.4.2', 'figure 8'])('%s finds the scenarios that cover it', (query) =>
  expect(find(query).groups.map(({ kind }) => kind)).toContain('scenario'),
);

test('an action can be searched for together with its server', () => {
  expect(find('crash S3')).toMatchObject({ server: 3 });
  expect(topResultIds('crash S3')).toContain('action/crash');
  expect(find('crash')).toMatchObject({ server: null });
});

test('an unknown word has no results, and similar words are suggested', () => {
  expect(find('pizza')).toMatchObject({ groups: [], glossaryTopic: null });
  expect(find('quoroms vote').groups).not.toEqual([]);
  expect(find('qorumm').suggestions).toContain('quorum');
});

test('entries and actions are unique', () => {
  const ids = entries.map(({ id }) => id);
  expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
  const titles = searchableActions(false).map(({ title }) => title);
  expect(titles.filter((title, i) => titles.indexOf(title) !== i)).toEqual([]);
});

test('later steps of the open lesson are not searchable', () => {
  const syllabus = { topics: SYLLABUS_TOPICS, lessons: LESSONS, plans: LESSON_PLANS, quiz: QUIZ };
  const lesson = { lesson: LESSONS[1]!, position: { step: 2 } } as unknown as Parameters<
    typeof buildSearchEntries
  >[0]['lesson'];
  const searchEntries = buildSearchEntries({
    syllabus,
    library: { cards: [] },
    searchableActions: [],
    lesson,
  });
  const steps = searchEntries.filter(({ id }) => id.startsWith(`lesson/${LESSONS[1]!.id}/`));
  expect(steps).toHaveLength(3);
});
