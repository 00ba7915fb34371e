/** A run that was made by hand as a scenario: its commands are the steps, each at its exact place. */
import type { Micros, Run } from '../../../sim/index.ts';
import type { Scenario, ScenarioStep } from '../types.ts';

/** A time, after so many events taken at that very instant. */
export interface RunPosition {
  readonly at: Micros;
  readonly after: number;
}

export interface ScenarioRecording {
  readonly run: Run;
  /** How far the run is known; the scenario goes on to here. */
  readonly end: RunPosition;
  readonly title: string;
  /** What is said and asked at moments of it. */
  readonly notes?: readonly (RunPosition & Pick<ScenarioStep, 'note'> & Partial<Pick<ScenarioStep, 'question'>>)[];
}

/** Played, it gives the very run again: the same commands and, at its end, the same state. */
export function recordScenario({ run, end, title, notes = [] }: ScenarioRecording): Scenario {
  const { commands, ...bare } = run;
  const acts = commands.map(({ at, after, name, args }) => step({ at, after }, { action: { verb: name, args } }));
  const spoken = notes.map(({ at, after, note, question = null }) => step({ at, after }, { note, question }));
  return {
    title,
    goal: '',
    misconception: '',
    correction: '',
    tasks: [],
    teacher: '',
    minutes: 0,
    sections: [],
    shows: notes.some(({ question }) => question) ? defaultViewFor(run) : 'timeline',
    start: { ...bare, commands: [] },
    steps: [...[...acts, ...spoken].sort(inTime), step(end, {})],
    expect: [],
  };
}

/** Who asks about a run with entries asks about its logs. */
export const defaultViewFor = ({ initial, commands }: Run): Scenario['shows'] =>
  initial !== undefined || commands.some(({ name }) => name === 'write') ? 'logs' : 'timeline';

/** Begins with its place. */
type Placed = ScenarioStep & { readonly wait: Extract<ScenarioStep['wait'], { readonly kind: 'at' }> };

function step({ at, after }: RunPosition, what: Partial<ScenarioStep>): Placed {
  return { action: null, note: '', question: null, label: '', expect: [], ...what, wait: { kind: 'at', at, after } };
}

/** What happens at the same place keeps its order: first what was done, then what is said of it. */
function inTime({ wait: a }: Placed, { wait: b }: Placed): number {
  return a.at - b.at || a.after - b.after;
}
