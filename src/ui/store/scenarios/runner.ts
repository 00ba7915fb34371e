/** Has scenarios read and played by the worker. The library's are played once. */
import type { ScenarioResult, TextProblem } from '../../../formats/scenario/index.ts';
import type { ServerState } from '../../../workers/simulation/frame/types.ts';
import type {
  ScenarioPreview,
  SimulationCall,
  SimulationReply,
  PlayedScenario,
  InvalidScenario,
} from '../../../workers/simulation/protocol.ts';
import type { WorkerSession } from '../run/session.ts';
import type { OpenScenario } from '../run/state.ts';
import { FIRST_BRANCH, type StoredRun } from '../run/stored-run.ts';
import { scenarioText } from './text.ts';

/** What a text describes when it is played, or what is wrong with it. */
export type ScenarioOutcome = PlayedScenario | InvalidScenario;
type Problems = readonly TextProblem[];

export interface ScenarioRunner {
  check(text: string): Promise<Problems>;
  play(text: string): Promise<ScenarioOutcome>;
  /** The same each time; of ours, which are tested. Null without a worker. */
  playCached(text: string): Promise<PlayedScenario | null>;
  /** Of a text that has been played already. */
  getCached(text: string): ScenarioResult | undefined;
  playRandom(seed: number): Promise<ScenarioResult | null>;
  /** Null when it could not be made. */
  preview(text: string): Promise<ScenarioPreview | null>;
}

export function createScenarioRunner(session: Pick<WorkerSession, 'request' | 'connect'>): ScenarioRunner {
  /** By their texts. */
  const played = new Map<string, PlayedScenario>();

  /** No run need be open. */
  const request: SimulationCall<null> = (sent) => {
    session.connect();
    return session.request(sent);
  };
  async function play(text: string): Promise<ScenarioOutcome> {
    const reply = await request({ type: 'playScenario', text });
    return reply?.value ?? { problems: failureAsProblems(reply) };
  }

  return {
    async check(text) {
      const reply = await request({ type: 'validateScenario', text });
      return reply?.value ?? failureAsProblems(reply);
    },
    play,
    async playCached(text) {
      const known = played.get(text);
      if (known !== undefined) return known;
      const fresh = await play(text);
      if (!('result' in fresh)) return null;
      played.set(text, fresh);
      return fresh;
    },
    getCached: (text) => played.get(text)?.result,
    playRandom: async (seed) => (await request({ type: 'createSurpriseRun', seed }))?.value ?? null,
    async preview(text) {
      const reply = await request({ type: 'previewScenario', text });
      if (!reply?.ok || 'problems' in reply.value) return null;
      return { ...reply.value, servers: byId(reply.value.servers) };
    },
  };
}

const failureAsProblems = (reply: SimulationReply<unknown> | null): Problems => [
  { line: 0, column: 0, path: '', problem: reply?.error?.message ?? scenarioText.noWorker },
];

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
