/** Checks on seeded runs of any kind of action that a link tells what each one led to. `RAFTARIUM_SEED` is the first seed. */
import { range } from 'd3';
import { expect, test } from 'vitest';
import { FIRST_SEED, HAS_ALL_DEFAULT_SEEDS, scaledCaseCount, seedsFor } from '#dev/testing/cases.ts';
import type { TurningSlide } from '#figures/story/slides/turning-slides.ts';
import { tell } from '#figures/testing/told-slides.ts';
import { type History, worldAt } from '#history/index.ts';
import { afterEvents } from '#history/record/moment.ts';
import { listActions } from '#history/steps/actions.ts';
import { GENERATED_ACTIONS, type Mode, playEveryAction } from '#history/testing/every-action.ts';
import { transcriptOf } from '#history/testing/steps.ts';
import { createBranches } from '#history/branches/branch.ts';
import { MAX_TOLD_POINTS } from '#history/turning-points/selection.ts';
import { outcomeDuties } from '#ui/testing/outcome-duties.ts';
import { replay, subjectOf } from '#ui/testing/told-runs.ts';
import { actionDuties, type ActionDuty } from './testing/action-duties.ts';
import { falseSentences, isTrueTitleOf } from './testing/judged-slides.ts';

const MAX_ACTIONS = 6;
const MODES: readonly Mode[] = ['steps', 'live'];

/** Not every attempt at an action works, so this takes as many as stay within the limit. */
function shortRun(seed: number, mode: Mode): History {
  const fits = (history: History): boolean => listActions(history).length <= MAX_ACTIONS;
  for (let attempts = 4 + (seed % 14); ; attempts--) {
    const { history } = playEveryAction(seed, mode, attempts);
    if (fits(history)) return history;
  }
}

function falsehoodsOf(history: History, title: string, slides: readonly TurningSlide[]): readonly string[] {
  const { events } = replay(subjectOf(history));
  // An operator's action is judged as the heading of its slide, and a long run may have no slide for it.
  const isTitleTrue = title.startsWith('An operator')
    ? slides.length >= MAX_TOLD_POINTS || slides.some(({ headline }) => headline.startsWith(title.slice(0, 20)))
    : isTrueTitleOf(history, title, events);
  return [
    ...falseSentences(history, slides, events, new Set(), history.end),
    ...(isTitleTrue ? [] : [`The title “${title}” is false`]),
  ];
}

/** Adds the kinds of the run's duties to `seen`. */
function faultsOf(history: History, seen = new Set<string>()): readonly string[] {
  const { title, slides, texts } = tell(history);
  const { events } = replay(subjectOf(history));
  // Their commands can be the same as the user's.
  const hasAutomaticClients = events.some(({ operation }) => operation && !events[operation.invokeEventId]!.command);
  const duties: readonly ActionDuty[] = [
    ...actionDuties(history, events),
    // A run in which a request is only on its way has no turning point, and its link shows the panels of its figure.
    ...(slides.length === 0 ? [] : outcomeDuties(events, (count) => worldAt(history, afterEvents(count))))
      .filter(([kind]) => /read|write|give-up|retry/.test(kind) || (kind === 'commit' && !hasAutomaticClients))
      .map(([kind, pattern]) => ({ kind, pattern, event: 0 })),
  ];
  const says = (pattern: string, first = 0): boolean =>
    texts
      .slice(first)
      .some((text) => new RegExp(pattern).test(text.replace(' | ', '. ').replace(/[Cc]lient (?=C\d)/, '')));
  const untold = duties.filter(({ kind, event, pattern, foretold }) => {
    seen.add(kind);
    const first = slides.findLastIndex(({ moment }) => moment.events <= event);
    return !says(pattern, Math.max(0, first)) && !(foretold && says(foretold));
  });
  const faults = [
    ...untold.map(({ kind, event, pattern }) => `No slide has the ${kind} at event ${event}: ${pattern.slice(0, 80)}`),
    ...falsehoodsOf(history, title, slides),
    ...texts.filter((text) => /undefined|NaN|null|S0\b|\[object| {2}|\.\./.test(text)),
  ];
  return faults.length === 0 ? [] : [...faults, ...transcriptOf(createBranches(history)), ...texts];
}

function checkSeeds(seeds: readonly number[], mode: Mode, seen?: Set<string>): void {
  for (const seed of seeds)
    expect.soft(faultsOf(shortRun(seed, mode), seen).join('\n'), `${mode}, seed ${seed}`).toBe('');
}

test.each(MODES)('a few short runs have each action’s outcome on a slide: %s', (mode) =>
  checkSeeds(range(FIRST_SEED, FIRST_SEED + scaledCaseCount(15)), mode),
);

test.each([
  [500045, 'steps', 'a new server reaches an isolated one'],
  [9100882, 'steps', 'the leader is elected again while automatic clients write'],
  [9400663, 'steps', 'a delayed heartbeat deletes an entry with a rule off'],
  [9400699, 'live', 'the response to a confirmed read is still on its way'],
  [90297, 'live', 'a committed entry is deleted with a rule off'],
  [30176, 'live', 'a committed entry is deleted before a crash'],
  [30453, 'live', 'both requests of a split vote are lost'],
  [70253, 'live', 'a pre-vote has the wrong term'],
  [70461, 'live', 'CheckQuorum is turned on just before a check'],
] as const)('the rare run %i in %s is told truly: %s', (seed, mode, _) =>
  expect(faultsOf(shortRun(seed, mode))).toEqual([]),
);

test('a step-down and a later deletion of a quoted command are one true heading', () => {
  const { history } = playEveryAction(9100025, 'steps', 80);
  const { title, slides } = tell(history);
  expect(falsehoodsOf(history, title, slides)).toEqual([]);
  const changed = slides.map((slide) => ({ ...slide, headline: slide.headline.replace('“del x”', '“del y”') }));
  expect(falsehoodsOf(history, title, changed)).toEqual([expect.stringContaining('deletes “del y” and x+1')]);
});

test.each([
  [9200007, 'live', 'a candidate has started its next election when it learns of a defeat'],
  [9300013, 'steps', 'a candidate loses its majority only after it has timed out'],
] as const)('the rare long run %i in %s is told truly: %s', (seed, mode, _) => {
  const { history } = playEveryAction(seed, mode, 80);
  const { title, slides } = tell(history);
  expect(falsehoodsOf(history, title, slides)).toEqual([]);
});

test('a configuration that no server has applied is not counted for a missing majority', () => {
  const { texts } = tell(playEveryAction(777001, 'steps', 80).history);
  expect(texts.filter((text) => text.includes('No majority: only'))).toContainEqual(
    expect.stringContaining('1 of 3 servers'),
  );
});

test('many short runs have each action’s outcome on a slide, for every kind of action', { tags: ['slow'] }, () => {
  const seen = new Set<string>();
  for (const mode of MODES) checkSeeds(seedsFor(600, 15), mode, seen);
  const later = ['arrival after delay', 'arrival after duplicate', 'abortsTransfer'];
  // Time that passes is no action of its own.
  const kinds = [...GENERATED_ACTIONS, ...later].filter((name) => name !== 'run' && name !== 'setClock');
  if (HAS_ALL_DEFAULT_SEEDS) expect(kinds.filter((kind) => !seen.has(kind))).toEqual([]);
});

test.each(MODES)(
  'a long run says nothing false, and keeps its limit of slides, plus its start and its end: %s',
  { tags: ['slow'] },
  (mode) => {
    for (const seed of seedsFor(20)) {
      const { history } = playEveryAction(seed, mode, 80);
      const { title, slides } = tell(history);
      expect.soft(falsehoodsOf(history, title, slides).join('\n'), `${mode}, seed ${seed}`).toBe('');
      expect(slides.length, `seed ${seed}`).toBeLessThanOrEqual(MAX_TOLD_POINTS + (history.end.run.initial ? 2 : 1));
    }
  },
);
