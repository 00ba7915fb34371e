/** Has scenarios read and played by the worker. The library's are played once. */
import type { ScenarioResult, TextProblem } from '../../../formats/scenario/index.ts';
import type { ScenarioMetadata } from '../../../formats/scenario/metadata.ts';
import type { ScenarioPreview, SimulationResponse, ServerState } from '../../../workers/simulation/frame/types.ts';
import type { SimulationRequestBody } from '../run/connection.ts';
import type { WorkerSession } from '../run/session.ts';
import type { OpenScenario } from '../run/state.ts';
import { FIRST_BRANCH, type StoredRun } from '../run/stored-run.ts';
import { scenarioText } from './text.ts';

/** What a text describes when it is played, or what is wrong with it. */
export type ScenarioOutcome =
  | (ScenarioMetadata & { readonly performance: ScenarioResult; readonly unmet: Problems })
  | { readonly problems: Problems };
type Problems = readonly TextProblem[];
export type ScenarioSuccess = Extract<ScenarioOutcome, { performance: ScenarioResult }>;

export interface ScenarioRunner {
  check(text: string): Promise<Problems>;
  play(text: string): Promise<ScenarioOutcome>;
  /** The same each time; of ours, which are tested. Null without a worker. */
  playOurs(text: string): Promise<ScenarioSuccess | null>;
  /** Of a text that has been played already. */
  known(text: string): ScenarioResult | undefined;
  surprise(seed: number): Promise<ScenarioResult | null>;
  /** Null when it could not be made. */
  preview(text: string): Promise<ScenarioPreview | null>;
}

export function createScenarioRunner(session: Pick<WorkerSession, 'ask' | 'connect'>): ScenarioRunner {
  /** By their texts. */
  const played = new Map<string, ScenarioSuccess>();

  /** No run need be open. */
  function inquire(question: SimulationRequestBody): Promise<SimulationResponse | null> {
    session.connect();
    return session.ask(question);
  }
  async function play(text: string): Promise<ScenarioOutcome> {
    const answer = await inquire({ type: 'perform', text });
    if (answer?.type === 'performed') return answer;
    return { problems: problemsOf(answer) };
  }

  return {
    check: async (text) => problemsOf(await inquire({ type: 'check', text })),
    play,
    async playOurs(text) {
      const known = played.get(text);
      if (known !== undefined) return known;
      const fresh = await play(text);
      if (!('performance' in fresh)) return null;
      played.set(text, fresh);
      return fresh;
    },
    known: (text) => played.get(text)?.performance,
    async surprise(seed) {
      const answer = await inquire({ type: 'surprise', seed });
      return answer?.type === 'performed' ? answer.performance : null;
    },
    async preview(text) {
      const answer = await inquire({ type: 'preview', text });
      if (answer?.type !== 'preview') return null;
      return { ...answer.preview, servers: byId(answer.preview.servers) };
    },
  };
}

function problemsOf(answer: SimulationResponse | null): Problems {
  if (answer?.type === 'checked') return answer.problems;
  return [about(answer?.type === 'failed' ? answer.problem.message : scenarioText.noWorker)];
}
const about = (problem: string): TextProblem => ({ line: 0, column: 0, path: '', problem });

/** Slot 0 unused. */
function byId(servers: readonly ServerState[]): readonly ServerState[] {
  const all: ServerState[] = [];
  for (const server of servers) all[server.id] = server;
  return all;
}

/** A run that was scripted, from its start, with all that is known of it. */
export function toScenarioRun(
  { run, end, story }: ScenarioResult,
  scenario: Omit<OpenScenario, 'story' | 'acts'>,
): StoredRun {
  const opened = { ...scenario, story, acts: run.commands };
  // All servers have started.
  const start = { at: 0, events: Math.min(run.options.servers, end.events) };
  return { run, ...start, known: end, branch: FIRST_BRANCH, branches: null, bookmarks: [], scenario: opened };
}
