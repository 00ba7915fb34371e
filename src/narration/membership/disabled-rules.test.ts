/** @module-tag slow */
/** The text mentions a disabled membership rule exactly when the published rule would have decided differently. */
import { expect, test } from 'vitest';
import { DISABLED_RULE_IDS, type DisabledRuleId, DISABLED_RULES } from '#raft/disabled-rules/index.ts';
import { RULES } from '#raft/catalog/index.ts';
import { sampledCaseCount } from '#dev/testing/cases.ts';
import { expectEqual } from '#dev/testing/expect-equal.ts';
import { describeEvent } from '#history/index.ts';
import { commandDefinition, createWorld, executeCommand, type SimEvent, processNextEvent } from '#sim/index.ts';
import { randomArgs } from '#sim/random-runs/random-commands.ts';
import { createRandomSource } from '#sim/random-runs/random-source.ts';
import { runWith } from '#sim/testing/fixtures.ts';
import { deviatesFromStandardRules } from '#history/testing/rule-violation-oracle.ts';
import { ruleSentence } from '../events/rule-sentence.ts';
import { plainText } from '../core/parts.ts';
import { sentencesOf } from '../events/event-sentence.ts';

// A rule's `box` is its group in the rule catalog.
const MEMBERSHIP_RULES = DISABLED_RULE_IDS.filter((id) => RULES[DISABLED_RULES[id].rule].box === 'Membership changes');

const COMMAND_NAMES = [
  'changeMembership',
  'addServer',
  'removeServer',
  'promote',
  'demote',
  'timeout',
  'write',
  'crash',
  'restart',
] as const;

/** Yields the events of a random run. Disk writes take time here, so every event is a single protocol step. */
function* randomEvents(seed: number, disabledRule: DisabledRuleId): Generator<SimEvent> {
  const random = createRandomSource(seed);
  const run = runWith({ loss: random(60), diskLatency: 1000 }, 3 + random(2), seed);
  const randomOptions = { checkQuorum: random(1) === 0, preVote: random(2) === 0, noop: random(2) > 0 };
  const world = createWorld({ ...run, options: { ...run.options, ...randomOptions, disabledRules: [disabledRule] } });
  for (let i = 0; i < 1200; i++) {
    const definition = commandDefinition(COMMAND_NAMES[random(COMMAND_NAMES.length - 1)]!);
    const event =
      random(40) === 0
        ? executeCommand(world, definition.id, randomArgs(world, definition, random))
        : processNextEvent(world);
    if (event !== null) yield event;
  }
}

function checkReports(disabledRule: DisabledRuleId, firstSeed: number, lastSeed: number): void {
  let reportCount = 0;
  for (let seed = firstSeed; seed <= lastSeed || (reportCount === 0 && seed <= 200); seed++) {
    for (const event of randomEvents(seed, disabledRule)) {
      const row = describeEvent(event);
      const violations = row.firedRules.filter((firing) => firing.isViolated);
      // Null if the event was not a single protocol step.
      const deviates = deviatesFromStandardRules(event);
      // Skipping catch-up (`skipsCatchUp`) is an exception: while a change is blocked for another reason, it has no
      // effect to report yet. Neither does a learner that has only set its election timer (`learnerCampaigns`).
      const isOnlyTimer = disabledRule === 'learnerCampaigns' && event.timer !== 'election';
      if (deviates !== null && ((disabledRule !== 'skipsCatchUp' && !isOnlyTimer) || !deviates))
        expectEqual(violations.length > 0, deviates);
      for (const firing of violations) {
        reportCount++;
        expect(firing.rule).toBe(DISABLED_RULES[disabledRule].rule);
        const text = plainText(ruleSentence(firing, row));
        expect(text.split('. ').at(-1)).toBe(`The ${DISABLED_RULES[disabledRule].requirementName} is turned off.`);
        expect(text).not.toMatch(/undefined|NaN|S0/);
        expect(sentencesOf(row).map(({ reason }) => plainText(reason))).toContain(text);
      }
    }
  }
  expect(reportCount).toBeGreaterThan(0);
}

test.each(MEMBERSHIP_RULES)('%s: reports the rule as violated exactly when a server deviates from it', (rule) =>
  checkReports(rule, 1, 12),
);

test.each(MEMBERSHIP_RULES)('%s: the same holds in more runs', { tags: ['slow'] }, (rule) =>
  checkReports(rule, 13, sampledCaseCount(30)),
);
