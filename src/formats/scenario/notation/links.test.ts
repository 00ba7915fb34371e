import { expect, test } from 'vitest';
import { scaledCaseCount } from '#dev/testing/cases.ts';
import { createRandomSource, pickRandom } from '#sim/random-runs/random-source.ts';
import { isCut } from '#sim/state/world.ts';
import { runScenarioWithHistory } from '../runner/runner.ts';
import { printStory } from './printing/printer.ts';
import { hashesOf, problemsOf, scenarioOf } from './testing/stories.ts';

const NAMES = 'ABCDE';

/** The directions that are cut at the end of the story, such as "AC" from A to C. */
function cutsOf(text: string) {
  const { end } = runScenarioWithHistory(scenarioOf(text)).history;
  const ids = end.nodes.map(({ id }) => id);
  return ids.flatMap((a) => ids.filter((b) => a !== b && isCut(end, a, b)).map((b) => NAMES[a - 1]! + NAMES[b - 1]!));
}

test.each([
  ['cut between A and C\nisolate B', 'AB AC BA BC CA CB'],
  ['cut from A to C\nisolate B', 'AB AC BA BC CB'],
  ['cut between A and C\nisolate B\nreconnect B', 'AC CA'],
  ['cut between A and B\nreconnect A', ''],
  ['cut from A to B\nreconnect A', ''],
  ['cut from B to A\nreconnect A', ''],
  ['cut between A and B\ncut from C to A\ncut from B to C\nreconnect A', 'BC'],
  ['cut from A to B\ncut from C to A\ncut from B to C\nisolate A', 'AB AC BA BC CA'],
  ['isolate A\nisolate B\nreconnect A', 'AB BA BC CB'],
  ['elect A\nisolate B\nadd D\nreconnect B', ''],
  ['elect A\nisolate B\nadd D\nisolate C\nreconnect B', 'AC BC CA CB CD DC'],
  ['elect A\nisolate B\nadd D\ncut from C to D\nreconnect B', 'CD'],
  ['elect A\npartition A and B from C\nadd D\nisolate B', 'AB AC BA BC BD CA CB CD DB DC'],
  ['elect A\nisolate B\nadd D\ncut from C to D\nisolate A', 'AB AC AD BA BC BD CA CB CD DA DB'],
  ['elect A\nreplicate\nisolate A\nadd D as learner\nisolate B\nreconnect B', 'AB AC BA CA CD DC'],
])('%j leaves the cuts %j', (lines, cuts) => {
  expect(problemsOf(`servers: A B C\n${lines}`)).toEqual([]);
  expect(cutsOf(`servers: A B C\n${lines}`).join(' ')).toBe(cuts);
});

test('“reconnect” leaves a client cut off', () =>
  expect(problemsOf('servers: A B C\ncut C1 from A\nisolate B\nreconnect B\nreconnect C1')).toEqual([]));

test.each([
  ['partition A and B from the rest\nisolate C\nreconnect C', /^4: It is unclear which side of the partition C joins/],
  ['elect A\nisolate A\nadd F at A\nisolate B\nreconnect B', /^6: It is unclear which side/],
  ['isolate A\nreconnect B', /^3: B is not isolated/],
  ['cut between A and C\nisolate B\nisolate B', /^4: B is already isolated/],
])('%j is rejected', (lines, problem) =>
  expect(problemsOf(`servers: A B C D E\n${lines}`)).toEqual([expect.stringMatching(problem)]),
);

test('JSON’s “isolate” still heals a cut between other servers, also when it is printed as text', () => {
  const steps = [{ do: 'cut', a: 1, b: 3 }, 'isolate S2'].map((step) =>
    typeof step === 'string' ? { do: step } : step,
  );
  const json = JSON.stringify({ raftarium: 1, title: 'T', cluster: { servers: 3, clock: 'steps' }, steps });
  expect(cutsOf(json).join(' ')).toBe('AB BA BC CB');
  expect(hashesOf(printStory(scenarioOf(json)))).toEqual(hashesOf(json));
});

test('“isolate” and “reconnect” change only their own server’s links', { tags: ['slow'] }, () => {
  const random = createRandomSource(1);
  const counts = { isolate: 0, reconnect: 0 };
  for (let i = 0; i < scaledCaseCount(25); i++) {
    let text = 'servers: A B C D E';
    for (let lines = 0; lines < 10; lines++) {
      const [a, b] = [0, 1].map(() => pickRandom([...NAMES], random)) as [string, string];
      const faults = [
        `cut ${a} <-> ${b}`,
        `cut ${a} -> ${b}`,
        `heal ${a} <-> ${b}`,
        `partition ${a} ${b} from the rest`,
      ];
      const verb = pickRandom(['isolate', 'reconnect', 'other'] as const, random);
      const longer = `${text}\n${verb === 'other' ? pickRandom(faults, random) : `${verb} ${a}`}`;
      if (problemsOf(longer).length > 0) continue;
      const before = cutsOf(text);
      const after = cutsOf((text = longer));
      if (verb === 'other') continue;
      counts[verb]++;
      const ownCount = (cuts: readonly string[]) => cuts.filter((cut) => cut.includes(a)).length;
      const others = (cuts: readonly string[]) => cuts.filter((cut) => !cut.includes(a));
      expect(others(after), text).toEqual(others(before));
      if (verb === 'isolate') expect(ownCount(after), text).toBe(8);
      else expect(ownCount(after), text).toBeLessThan(ownCount(before));
    }
  }
  expect(Math.min(counts.isolate, counts.reconnect)).toBeGreaterThan(20);
});
