/**
 * Checks the slides of a shared link on seeded random runs.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { scaledCaseCount } from '#dev/testing/cases.ts';
import { tellTurningPoints, type TurningSlide } from '#figures/story/slides/turning-slides.ts';
import FIGURE_8 from '#content/scenarios/commit/figure-8-with-rule.json?raw';
import { scenarioOf } from '#formats/scenario/notation/testing/stories.ts';
import { runScenarioWithHistory } from '#formats/scenario/runner/runner.ts';
import { STORY_LIMITS } from '#formats/scenario/file/limits.ts';
import { advance, createHistory, type History, issueCommand, shownHistory, worldAt } from '#history/index.ts';
import { forkHistory } from '#history/record/fork.ts';
import { afterEvents, RUN_START } from '#history/record/moment.ts';
import { playRandomSteps } from '#history/testing/random-steps.ts';
import { findTurningPoints } from '#history/turning-points/find.ts';
import { MAX_TOLD_POINTS } from '#history/turning-points/outline.ts';
import { configurationOf } from '#raft/core/configuration.ts';
import { lastIndex, lastTerm } from '#raft/core/log.ts';
import { isMajority } from '#raft/core/quorum.ts';
import { runWith } from '#sim/testing/fixtures.ts';
import { type CommandCall, entryText, EventMark, type SimEvent } from '#sim/index.ts';
import { capitalize } from '#sim/util/english.ts';
import { MS } from '#sim/util/time.ts';
import { campaigns, isTrueHeading, roleOf, termOf, wins } from '#ui/testing/heading-oracle.ts';
import {
  deletedEntries,
  isTrueSentence,
  SLIDE_PATTERNS,
  type SlideEvidence,
  writesIn,
} from '#ui/testing/slide-oracle.ts';
import { faultyRun, LIVE_RUNS, replay, type Subject, subjectOf } from '#ui/testing/told-runs.ts';
import { openHistoryAt } from '#workers/simulation/session/stop-conditions.ts';
import { slideSourceOf } from '#workers/simulation/story-text/automatic-slides.ts';

const historyOf = ({ run, end }: Subject): History =>
  openHistoryAt(run, { at: end.now, events: end.events }, () => false, {});
const seenSentences = new Set<string>();
const seenDuties = new Set<string>();

function falseSentences(history: History, slides: readonly TurningSlide[], allEvents: readonly SimEvent[]): string[] {
  const worldAfter = (count: number) => worldAt(history, afterEvents(count));
  return slides.flatMap(({ headline, note, moment }, i) => {
    const [own = '', bridge] = note.slice(0, -1).split(/\.? ?\bLater, /);
    // A turning point can begin in the step at whose end the previous slide stands.
    const start =
      allEvents.findLast((e) => e.id < (slides[i - 1]?.moment.events ?? 0) && e.command?.name === 'step')?.id ??
      slides[i - 1]?.moment.events ??
      0;
    const evidence: SlideEvidence = {
      headline,
      allEvents,
      worldAfter,
      world: worldAt(history, moment),
      events: allEvents.slice(start, moment.events),
    };
    // These reasons are judged together with their headings.
    if (
      /^Split vote|^S\d+ accepts/.test(headline) &&
      !isTrueHeading(`${headline}. ${own.split('. ').slice(0, 2).join('. ')}.`, evidence)
    )
      return [`${headline} | ${note}`];
    const sentences = [...(headline.startsWith('Split vote') ? [] : [headline]), ...own.split('. ')];
    const clauses =
      bridge
        ?.replace(', among other events', '')
        .split(bridge.includes(';') ? /; (?:and )?/ : /, and |(?<!S\d), (?!up to)|, (?=the |an )/) ?? [];
    const later = allEvents.slice(start, slides[i + 1]?.moment.events);
    const isTrueLater = (clause: string): boolean =>
      [later.at(-1)!, ...later.filter(({ marks }) => marks & EventMark.userAction)].some(({ id }) =>
        isTrueSentence(/^the [ln]/.test(clause) ? capitalize(clause) : clause, {
          ...evidence,
          events: allEvents.slice(start, id + 1),
          world: worldAfter(id + 1),
        }),
      );
    for (const sentence of [...sentences, ...clauses]) seenSentences.add(sentence);
    return [
      ...sentences.filter((sentence) => !isTrueSentence(sentence, evidence)),
      ...clauses.filter((clause) => !isTrueLater(clause)),
    ].map((sentence) => `“${sentence}” in ${headline} | ${note}`);
  });
}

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
    ...events
      .flatMap(deletedEntries)
      .flatMap((entry) => writesIn(entryText(entry)))
      .map(
        (name) =>
          ['deletion', name, says(`(delete|lose|remove)[^.]*(${name.replace('+', '\\+')}\\b|later writes)`)] as const,
      ),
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
  return duties.flatMap(([duty, subject, isMet]) =>
    isMet ? [] : `omits the ${duty} ${subject} in\n${texts.join('\n')}`,
  );
}

/** A long run is also checked up to its twelfth turning point, where nothing may be left out. */
function check(history: History, name: string): void {
  const { title, slides } = tellTurningPoints(slideSourceOf(history, [], undefined));
  const replayed = replay(subjectOf(history));
  const counts = slides.map(({ moment }) => moment.events);
  expect(counts, name).toEqual([...new Set(counts)].sort((a, b) => a - b));
  expect(slides.length).toBeLessThanOrEqual(MAX_TOLD_POINTS + 1);
  for (const { headline, note } of slides) {
    expect(`${title} ${headline} ${note}`, name).not.toMatch(/undefined|NaN|null|S0\b|\[object| {2}|\.\./);
    expect(headline.length).toBeLessThanOrEqual(STORY_LIMITS.headline);
  }
  expect.soft(falseSentences(history, slides, replayed.events), name).toEqual([]);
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
  for (let seed = 1; seed <= scaledCaseCount(count > 1 ? 2 * count : 1); seed++)
    check(historyOf(create(seed)), `${kind}, seed ${seed}`);
});

test('the slides of random steps are true and complete', () => {
  for (let seed = 1; seed <= scaledCaseCount(100); seed++)
    check(shownHistory(playRandomSteps(seed, 45)), `seed ${seed}`);
});

test('the slides of Figure 8 are true and complete', () =>
  check(runScenarioWithHistory(scenarioOf(FIGURE_8)).history, 'Figure 8'));

test('a branch has the turning points of its own run, also if they were found while it grew', () => {
  for (let seed = 1; seed <= scaledCaseCount(6); seed++) {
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

test('those runs made every claim that the oracle knows, and had each thing that slides must name', () => {
  expect(SLIDE_PATTERNS.filter((pattern) => ![...seenSentences].some((sentence) => pattern.test(sentence)))).toEqual(
    [],
  );
  expect([...seenDuties].sort()).toEqual(['defeat', 'deletion', 'split', 'violation']);
});
