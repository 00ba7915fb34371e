/**
 * Checks the slides of a shared link on seeded random runs.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { HAS_ALL_DEFAULT_SEEDS, IS_FULL_RUN, seedsFor } from '#dev/testing/cases.ts';
import { tellContinuation } from '#figures/story/slides/continuation-slide.ts';
import { tellTurningPoints, type TurningSlide } from '#figures/story/slides/turning-slides.ts';
import FIGURE_8 from '#content/scenarios/commit/figure-8-with-rule.json?raw';
import { scenarioOf } from '#formats/scenario/notation/testing/stories.ts';
import { runScenarioWithHistory } from '#formats/scenario/runner/runner.ts';
import { STORY_LIMITS } from '#formats/scenario/file/limits.ts';
import {
  advance,
  createHistory,
  endMoment,
  type History,
  issueCommand,
  shownHistory,
  worldAt,
} from '#history/index.ts';
import { forkHistory } from '#history/record/fork.ts';
import { afterEvents, RUN_START } from '#history/record/moment.ts';
import { playRandomSteps } from '#history/testing/random-steps.ts';
import { findTurningPoints } from '#history/turning-points/find.ts';
import { MAX_TOLD_POINTS } from '#history/turning-points/selection.ts';
import { configurationOf } from '#raft/core/configuration.ts';
import { lastIndex, lastTerm } from '#raft/core/log.ts';
import { isMajority } from '#raft/core/quorum.ts';
import { runWith } from '#sim/testing/fixtures.ts';
import { type CommandCall, entryText, EventMark, mostSevereViolation, type SimEvent, toArray } from '#sim/index.ts';
import { MS } from '#sim/util/time.ts';
import { SLIDE_PATTERNS } from '#ui/testing/answer-oracle.ts';
import { campaigns, roleOf, stepsDown, termOf, wins } from '#ui/testing/heading-oracle.ts';
import { outcomeDuties } from '#ui/testing/outcome-duties.ts';
import { shortLiveRun, shortStepRun } from '#ui/testing/short-runs.ts';
import { deletedEntries, gainedEntries, writesIn } from '#ui/testing/slide-oracle.ts';
import { TITLE_PATTERNS } from '#ui/testing/title-oracle.ts';
import { faultyRun, LIVE_RUNS, replay, type Subject, subjectOf } from '#ui/testing/told-runs.ts';
import { openHistoryAt } from '#workers/simulation/session/stop-conditions.ts';
import { slideSourceOf } from '#workers/simulation/story-text/automatic-slides.ts';
import { falseContinuationSentences, falseSentences, isTrueTitleOf } from './testing/judged-slides.ts';

const historyOf = ({ run, end }: Subject): History =>
  openHistoryAt(run, { at: end.now, events: end.events }, () => false, {});
const seenSentences = new Set<string>();
const seenTitles = new Set<string>();
const seenDuties = new Set<string>();

/** Returns the candidates to which so many voters denied their votes, only for their logs, that no majority was left. */
function outdatedCandidates(events: readonly SimEvent[]): readonly number[] {
  return events.filter(campaigns).flatMap((start) => {
    const term = termOf(start.after);
    const end = events.find(
      (e) =>
        e.id > start.id &&
        ((e.marks & EventMark.fault) !== 0 ||
          wins(e) ||
          campaigns(e) ||
          (e.server === start.server && e.after && roleOf(e.after) !== 'candidate')),
    );
    const deniers = events.slice(start.id, end?.id).filter(({ envelope, before, after }) => {
      if (envelope?.from !== start.server || envelope.body.type !== 'RequestVoteRequest' || envelope.body.term !== term)
        return false;
      if (termOf(after) !== term || after!.persistent.votedFor !== 0) return false;
      const { log } = before!.persistent;
      return (lastTerm(log) - envelope.body.lastLogTerm || lastIndex(log) - envelope.body.lastLogIndex) > 0;
    });
    return isMajority(configurationOf(start.after!, start.options), (id) =>
      deniers.every(({ server }) => server !== id),
    )
      ? []
      : start.server;
  });
}

function omissions(
  history: History,
  slides: readonly TurningSlide[],
  { events, splitTerms }: ReturnType<typeof replay>,
): string[] {
  const texts = slides.map(({ headline, note }) => `${headline}. ${note}`);
  const says = (pattern: string): boolean => texts.some((text) => new RegExp(pattern).test(text));
  const violation = events.find(({ marks }) => marks & EventMark.violation);
  const duties: (readonly [string, unknown, boolean])[] = [
    ...outcomeDuties(events, (count) => worldAt(history, afterEvents(count))).map(
      ([kind, pattern]) => [kind, pattern, says(pattern)] as const,
    ),
    ...[...splitTerms].map(
      (term) =>
        [
          'split',
          term,
          slides.some(
            ({ headline, focus }) => headline.startsWith('Split vote') && focus.elections![0]!.term === term,
          ) || says(`also split in (\\d+ terms|[^.]*\\b${term}\\b)`),
        ] as const,
    ),
    ...events.flatMap((event) => {
      const deleted = deletedEntries(event);
      // A command can't name an entry if the same command takes its place.
      const lookalikes = deleted.filter((entry) =>
        gainedEntries(event).some(
          (other) =>
            other.index === entry.index &&
            writesIn(entryText(other)).length > 0 &&
            entryText(other) === entryText(entry),
        ),
      );
      return deleted.flatMap((entry) =>
        writesIn(entryText(entry)).map((name) => {
          const pattern = lookalikes.includes(entry)
            ? `deletes? entr[^.]*\\b${deleted[0]!.index}\\b`
            : `(delete|lose|remove)[^.]*(${name.replace('+', '\\+')}\\b|later writes)`;
          return ['deletion', name, says(pattern)] as const;
        }),
      );
    }),
    ...(history.end.hasLostSafetyGuarantees ? [] : outdatedCandidates(events)).map(
      (id) => ['defeat', id, says(`because S${id}’s log is less up-to-date`)] as const,
    ),
    ...(violation
      ? [
          [
            'violation',
            violation.id,
            /violation/i.test(slides.find(({ moment }) => moment.events > violation.id)?.headline ?? ''),
          ] as const,
        ]
      : []),
  ];
  for (const [duty] of duties) seenDuties.add(duty);
  // A streak of unseated leaders stands for its elections.
  const isFolded = (duty: string): boolean => (duty === 'split' || duty === 'defeat') && says('unseated');
  return duties.flatMap(([duty, subject, isMet]) =>
    isMet || isFolded(duty) ? [] : `omits the ${duty} ${subject} in\n${texts.join('\n')}`,
  );
}

/** A long run is also checked up to its twelfth turning point, where nothing may be left out. */
function check(history: History, name: string): void {
  const { title, slides } = tellTurningPoints(slideSourceOf(history, [], undefined));
  const replayed = replay(subjectOf(history));
  const counts = slides.map(({ moment }) => moment.events);
  expect(counts, name).toEqual([...new Set(counts)].sort((a, b) => a - b));
  expect(slides.length).toBeLessThanOrEqual(MAX_TOLD_POINTS + (history.end.run.initial ? 2 : 1));
  for (const { headline, note } of slides) {
    expect(`${title} ${headline} ${note}`, name).not.toMatch(/undefined|NaN|null|S0\b|\[object| {2}|\.\./);
    expect(headline.length).toBeLessThanOrEqual(STORY_LIMITS.headline);
    if (/(wins|loses) the election$|too few/.test(headline) && /(no more|log is less) up-to-date/.test(note))
      expect.soft(note, name).toMatch(/’s log (?:ha[sd] length|end\w+ in term|\w+ empty)/);
  }
  expect.soft(falseSentences(history, slides, replayed.events, seenSentences, history.end), name).toEqual([]);
  expect.soft(isTrueTitleOf(history, title, replayed.events), `the title “${title}” of ${name}`).toBe(true);
  seenTitles.add(title);
  const points = findTurningPoints(history);
  if (points.length <= MAX_TOLD_POINTS) expect.soft(omissions(history, slides, replayed), name).toEqual([]);
  else check(forkHistory(history, points[MAX_TOLD_POINTS - 1]!.moment), `the start of ${name}`);
}

/** Every server compacts its log while one is isolated, which may be a leader with a write. */
function snapshotRun(seed: number): Subject {
  const history = createHistory(runWith({}, 3, seed));
  const calls: CommandCall[] = [
    ['partition', { sides: [[1 + (seed % 3)]] }],
    ...[1, 2, 3].map((target): CommandCall => ['write', { op: 'set', key: 'x', value: `${target}`, target }]),
    ...[1, 2, 3].map((server): CommandCall => ['compact', { server }]),
    ['healAll', {}],
  ];
  advance(history, 500 * MS);
  for (const [name, args] of calls) {
    issueCommand(history, name, args);
    advance(history, history.world.now + (name === 'compact' ? 10 : 400) * MS);
  }
  return subjectOf(history);
}

/** A link can't hold another implementation. */
const KINDS = [
  ...LIVE_RUNS.filter(([name]) => name !== 'another implementation'),
  ['snapshots', 4, (seed: number) => snapshotRun(seed)] as const,
];

test.each(KINDS)('the slides of Live are true and complete: %s', (kind, count, create) => {
  for (const seed of seedsFor(count > 1 ? 2 * count : 1)) check(historyOf(create(seed)), `${kind}, seed ${seed}`);
});

test('the slides of random steps are true and complete', () => {
  for (const seed of seedsFor(100)) check(shownHistory(playRandomSteps(seed, 45)), `seed ${seed}`);
});

test.each([
  ['Live', shortLiveRun],
  ['steps', shortStepRun],
])('the slides of a few actions answer each one: %s', (mode, play) => {
  for (const seed of seedsFor(150)) check(play(seed), `${mode}, seed ${seed}`);
});

test('“If the run continues” is what happens if the recording goes on', () => {
  const headlines = new Set<string>();
  for (const seed of seedsFor(150)) {
    const history = shortLiveRun(seed);
    const recorded = endMoment(history);
    const slide = tellContinuation(slideSourceOf(history, [], undefined));
    expect(endMoment(history)).toEqual(recorded);
    advance(history, recorded.now + 10 * history.end.settings.electionTimeoutMax);
    const { events } = replay(subjectOf(history));
    const later = events.slice(recorded.events);
    if (slide === null) {
      // A violation is told only if it is more severe than all earlier ones.
      const isWorse = (mostSevereViolation(toArray(history.end.violations))?.event ?? -1) >= recorded.events;
      const isDecided = isWorse || later.some(({ marks }) => marks & EventMark.truncate) || later.some(wins);
      expect.soft(isDecided && later.filter(stepsDown).length < 2, `seed ${seed}`).toBe(false);
      continue;
    }
    const outcome = slide.headline.replace('If the run continues, ', '');
    headlines.add(outcome.replace(/\d+/g, 'N'));
    expect(slide.moment.events).toBeGreaterThanOrEqual(recorded.events);
    expect(slide.note).not.toMatch(/forever|undefined|NaN/);
    if (outcome.startsWith('no ')) expect.soft(later.some(wins), `seed ${seed}`).toBe(false);
    expect
      .soft(falseContinuationSentences(history, recorded, slide, events, seenSentences), `seed ${seed}`)
      .toEqual([]);
  }
  if (!IS_FULL_RUN) return;
  expect([...headlines]).toEqual(
    expect.arrayContaining([
      'SN wins the election',
      'x=N is committed',
      'no new write can be committed',
      'leaders keep being unseated',
    ]),
  );
});

test('the slides of Figure 8 are true and complete', () =>
  check(runScenarioWithHistory(scenarioOf(FIGURE_8)).history, 'Figure 8'));

test('the slides of an election that is delivered by hand are true and complete', () => {
  const steps = 'servers: 3; timeout S1; timeout S3; deliver S1 -> S2; deliver S3 -> S2; deliver S2 -> S1';
  check(runScenarioWithHistory(scenarioOf(steps.replaceAll('; ', '\n'))).history, steps);
});

test('the slides of a leader that only sends are true and complete', () => {
  const steps = 'servers: 3; elect S1; replicate; cut from S2 to S1; cut from S3 to S1; write x=1; run for 300 ms';
  check(runScenarioWithHistory(scenarioOf(steps.replaceAll('; ', '\n'))).history, steps);
});

test('a step-down is not the cause of a timeout at a server that had already started a pre-vote', () =>
  check(historyOf(faultyRun(900_030, 4, { preVote: true, checkQuorum: true })), 'seed 900030'));

test('a removed server’s timeout is judged on a slide that another server heads', () =>
  check(shownHistory(playRandomSteps(1_000_235, 45)), 'seed 1000235'));

test('no split vote is due if the only other voter is down, also if a request to it is lost by chance', () => {
  const [, , create] = KINDS.find(([kind]) => kind === 'lost disks and given logs')!;
  check(historyOf(create(1_000_018)), 'seed 1000018');
});

test.each([
  ['lost disks and given logs', 7_100_011, 'an acknowledgment is lost between a deletion and a commit'],
  ['lost disks and given logs', 7_100_026, 'a slide has three attempts at an election'],
  ['membership changes', 7_100_027, 'a leader compacts an entry as it commits it'],
  ['membership changes', 9_200_022, 'a snapshot has a write as it is committed'],
  ['membership changes', 16, 'a snapshot interrupts a catch-up'],
])('the rare run of %s with seed %i is told truly: %s', (kind, seed) =>
  check(historyOf(KINDS.find(([name]) => name === kind)![2](seed)), `seed ${seed}`),
);

test.each([
  [7_100_022, 'the only voter commits a write and then adds a voter'],
  [7_200_096, 'a read waits at one server and goes on to another in the same step'],
  [8_300_037, 'a server that catches up gets heartbeats before it is a member'],
  [8_300_316, 'a demotion commits a write'],
  [7_100_224, 'a catch-up starts in the event of a commit'],
])('the rare steps with seed %i are told truly: %s', (seed) =>
  check(shownHistory(playRandomSteps(seed, 45)), `seed ${seed}`),
);

test('a branch has the turning points of its own run, also if they were found while it grew', () => {
  for (const seed of seedsFor(6)) {
    const trunk = historyOf(faultyRun(seed, 5));
    const fork = findTurningPoints(trunk)[3]!.moment;
    const branch = forkHistory(trunk, fork);
    expect(findTurningPoints(branch)).toEqual(findTurningPoints(trunk, RUN_START, fork));
    for (let i = 0; i < 30; i++) {
      if (i % 10 === 0) issueCommand(branch, 'partition', { sides: [[1 + ((seed + i / 10) % 5)]] });
      advance(branch, branch.world.now + 40 * MS);
      findTurningPoints(branch);
    }
    expect(findTurningPoints(branch)).toEqual(findTurningPoints(historyOf(subjectOf(branch))));
    check(branch, `seed ${seed}`);
  }
});

test.runIf(HAS_ALL_DEFAULT_SEEDS)(
  'those runs made every claim that the oracle knows, and had each thing that slides must name',
  () => {
    expect(SLIDE_PATTERNS.filter((pattern) => ![...seenSentences].some((sentence) => pattern.test(sentence)))).toEqual(
      [],
    );
    expect(TITLE_PATTERNS.filter((pattern) => ![...seenTitles].some((title) => pattern.test(title)))).toEqual(
      TITLE_PATTERNS.slice(0, 2),
    );
    expect([...seenDuties].sort().join(', ')).toBe(
      'catch-up, commit, crash, defeat, deletion, delivery, denied pre-vote, drop, give-up, read, retry, split, violation, waiting read, write',
    );
  },
);
