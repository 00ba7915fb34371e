/**
 * Checks the answer "no": whatever happens in a few steps of a random run in the simulator, a search with the same
 * bounds must find. Conversely, whatever a search finds must really happen in its run.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { IS_FULL_RUN, sampledCaseCount, scaledCaseCount } from '#dev/testing/cases.ts';
import { DISABLED_RULE_IDS, type DisabledRuleId } from '#raft/disabled-rules/index.ts';
import { createRandomSource, pickRandom } from '#sim/random-runs/random-source.ts';
import { SUPPORTED_CONDITIONS } from './supported-checks.ts';
import { type NaiveQuestion, naiveQuestions } from './testing/naive-questions.ts';
import { sampleRun } from './testing/samples.ts';
import { checkQuery } from './testing/queries.ts';
import { boundsOf, type RandomStep, randomSteps } from './testing/random-steps.ts';
import { queryText } from './text.ts';
import type { ModelCheckQuery } from './types.ts';

const STEPS_PER_RUN = 40;
const MAX_STEPS_PER_SEARCH = 3;

interface Case extends NaiveQuestion {
  readonly steps: readonly RandomStep[];
  readonly hasHappened: boolean;
}

function* casesOf(seed: number): Generator<Case> {
  const random = createRandomSource(seed);
  // Short runs rarely go wrong without one of the two named rules.
  const ruleSets: DisabledRuleId[][] = [
    [],
    ['halfIsEnough'],
    ['votesForAnyLog'],
    [pickRandom(DISABLED_RULE_IDS, random)],
  ];
  const allSteps = randomSteps(random, ruleSets[seed % ruleSets.length]!, STEPS_PER_RUN);
  const { run, events } = allSteps.at(-1)!.after;
  const samples = sampleRun(run, events);
  for (let i = 0; i < STEPS_PER_RUN; i++) {
    const steps = allSteps.slice(i, i + 1 + random(MAX_STEPS_PER_SEARCH - 1));
    const start = steps[0]!.before.events - 1;
    const [past, pastAndSteps] = [samples.slice(0, start + 1), samples.slice(0, steps.at(-1)!.after.events)];
    for (const question of naiveQuestions(past.at(-1)!, pastAndSteps.at(-1)!))
      if (!question.happensIn(past, start))
        yield { ...question, steps, hasHappened: question.happensIn(pastAndSteps, start) };
  }
}

function wrongAnswerTo({ query, steps, hasHappened, happensIn }: Case): 'yes' | 'no' | null {
  const { result } = checkQuery(steps[0]!.before, query, boundsOf(steps));
  if (result?.kind !== 'found') return hasHappened ? 'no' : null;
  const { run, start, steps: foundSteps } = result.witness;
  return happensIn(sampleRun(run, (foundSteps.at(-1)?.end ?? start).events), start.events - 1) ? null : 'yes';
}

const kindOf = (query: ModelCheckQuery): string => (query.kind === 'condition' ? query.condition.name : query.kind);

test(
  'a search finds everything that happens in a random run, and nothing false',
  { timeout: scaledCaseCount(60_000) },
  () => {
    const searchCounts = new Map<string, number>();
    const hasKindHappened = new Map(Object.keys(SUPPORTED_CONDITIONS).map((kind) => [kind, false]));
    const wrongAnswers: string[] = [];
    for (let seed = 1; seed <= sampledCaseCount(60); seed++) {
      for (const testCase of casesOf(seed)) {
        const { query, circumstances, hasHappened, steps } = testCase;
        const kind = kindOf(query);
        hasKindHappened.set(kind, hasHappened || hasKindHappened.get(kind) === true);
        // Searches are the slow part, so each group of similar cases gets only a few, spread over the seeds.
        const group = `${kind} ${circumstances} ${hasHappened}`;
        const searchCount = searchCounts.get(group) ?? 0;
        if (searchCount >= seed / (hasHappened ? 11 : 61)) continue;
        searchCounts.set(group, searchCount + 1);
        const answer = wrongAnswerTo(testCase);
        if (answer !== null)
          wrongAnswers.push(
            `Seed ${seed}, event ${steps[0]!.before.events}: a false “${answer}” to “${queryText(query)}”`,
          );
      }
    }
    expect(wrongAnswers).toEqual([]);
    if (IS_FULL_RUN) expect([...hasKindHappened].filter(([, hasHappened]) => !hasHappened)).toEqual([]);
  },
);
