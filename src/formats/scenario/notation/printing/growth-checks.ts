/** A line such as `A appends 3 entries` checks that the log grows. Printed text and JSON say that with lastIndex. */
import { RUN_START } from '#history/record/moment.ts';
import { worldAt } from '#history/record/replay.ts';
import { lastIndex } from '#raft/core/log.ts';
import type { ServerId } from '#raft/core/types.ts';
import { nodeOf } from '#sim/state/world.ts';
import { endingsOf } from '../../endings.ts';
import { runScenarioWithHistory } from '../../runner/runner.ts';
import type { Scenario, ScenarioExpectation, ScenarioStep } from '../../types.ts';

/** Returns the same story with a check of lastIndex for each such line. That check fails if the line does. */
export function withGrowthAsChecks(scenario: Scenario): Scenario {
  const { fork } = scenario;
  const endings = endingsOf(scenario).map(stepsWithChecks);
  return {
    ...scenario,
    steps: endings[fork?.chosen ?? 0]!,
    ...(fork && { fork: { ...fork, endings: endings.map((steps) => steps.slice(fork.sharedCount)) } }),
  };
}

function stepsWithChecks(scenario: Scenario): readonly ScenarioStep[] {
  const { steps } = scenario;
  if (steps.every(({ appendCount }) => appendCount === undefined)) return steps;
  const labeled = steps.map((step, i) => ({ ...step, label: `step ${i}` }));
  const { result, history } = runScenarioWithHistory({ ...scenario, steps: labeled });
  return steps.map(({ appendCount, ...step }, i) => {
    const end = result.markers[`step ${i}`];
    // The run has stopped at a limit before this step.
    if (appendCount === undefined || end === undefined) return step;
    const server = step.action!.args['target'] as ServerId;
    const [before, after] = [result.markers[`step ${i - appendCount}`] ?? RUN_START, end].map((moment) => {
      const world = worldAt(history, moment);
      return server > world.nodes.length ? 0 : lastIndex(nodeOf(world, server).server.persistent.log);
    });
    // A client's first write also appends the entry of its session.
    const check = { name: 'lastIndex', value: { [`S${server}`]: Math.max(after!, before! + appendCount) } };
    return { ...step, expect: [...step.expect, check as ScenarioExpectation] };
  });
}
