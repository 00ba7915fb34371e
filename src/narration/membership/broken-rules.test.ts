/** @module-tag slow */
/** The text mentions a broken membership rule exactly when the published rule would have decided differently. */
import { expect, test } from 'vitest';
import { MUTANT_IDS, type MutantId, MUTANTS } from '../../raft/mutants/index.ts';
import { RULES } from '../../raft/catalog/index.ts';
import { describeEvent } from '../../history/index.ts';
import { commandDefinition, createWorld, executeCommand, type SimEvent, takeEvent } from '../../sim/index.ts';
import { randomArgs } from '../../sim/random-runs/random-commands.ts';
import { createRandomSource } from '../../sim/random-runs/random-source.ts';
import { runWith } from '../../sim/testing/fixtures.ts';
import { deviatesFromStandardRules } from '../../history/testing/rule-violation-oracle.ts';
import { ruleSentence } from '../events/rule-sentence.ts';
import { plainText } from '../core/parts.ts';
import { sentencesOf } from '../events/event-sentence.ts';

const ABOUT_MEMBERS = MUTANT_IDS.filter((id) => RULES[MUTANTS[id].rule].box === 'Changing the members');

const ACTS = [
  'changeMembers',
  'addServer',
  'removeServer',
  'promote',
  'demote',
  'timeout',
  'write',
  'crash',
  'restart',
] as const;

/** Disks take time, so every event is a single step. */
function* life(seed: number, off: MutantId): Generator<SimEvent> {
  const dice = createRandomSource(seed);
  const run = runWith({ loss: dice(60), diskLatency: 1000 }, 3 + dice(2), seed);
  const switches = { checkQuorum: dice(1) === 0, preVote: dice(2) === 0, noop: dice(2) > 0 };
  const world = createWorld({ ...run, options: { ...run.options, ...switches, unsafe: [off] } });
  for (let i = 0; i < 1200; i++) {
    const definition = commandDefinition(ACTS[dice(ACTS.length - 1)]!);
    const event =
      dice(40) === 0 ? executeCommand(world, definition.id, randomArgs(world, definition, dice)) : takeEvent(world);
    if (event !== null) yield event;
  }
}

test.each(ABOUT_MEMBERS)('%s', (off) => {
  let told = 0;
  for (let seed = 1; seed <= 30 || (told === 0 && seed <= 200); seed++) {
    for (const event of life(seed, off)) {
      const row = describeEvent(event);
      const against = row.fired.filter((fired) => fired.off);
      const disobeyed = deviatesFromStandardRules(event);
      // While a change waits for another reason, a server that does not let new servers catch up does nothing wrong yet.
      if (disobeyed !== null && (off !== 'addsBehind' || !disobeyed)) expect(against.length > 0).toBe(disobeyed);
      for (const fired of against) {
        told++;
        expect(fired.rule).toBe(MUTANTS[off].rule);
        const text = plainText(ruleSentence(fired, row));
        expect(text.split('. ').at(-1)).toBe(`The ${MUTANTS[off].short} is turned off.`);
        expect(text).not.toMatch(/undefined|NaN|S0/);
        expect(sentencesOf(row).map(({ reason }) => plainText(reason))).toContain(text);
      }
    }
  }
  expect(told).toBeGreaterThan(0);
});
