/** Opens scenarios: of the library, from a text, at random. They are read and played by the worker. */
import type { ScenarioResult, ScenarioQuestion, TextProblem } from '../../../formats/scenario/index.ts';
import type { ScenarioPreview, PlayedScenario } from '../../../workers/simulation/protocol.ts';
import { isFault } from '../catalog.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { Notices } from '../notices/notices.ts';
import type { LessonPolicy } from '../run/lesson-policy.ts';
import type { WorkerSession } from '../run/session.ts';
import type { RunState } from '../run/state.ts';
import type { StoredRun } from '../run/stored-run.ts';
import { isScenarioUnchanged, getBranchStory } from '../run/story.ts';
import type { SliceStore } from '../slice.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';
import type { ViewState } from '../view/state.ts';
import { trackCompletion } from './completion.ts';
import { loadLibrary, loadScenarioText } from './library.ts';
import { createScenarioRunner, toScenarioRun } from './runner.ts';
import type { ScenarioLibrary, ScenarioState } from './state.ts';
import { toCompleteQuestion } from './story-editor.ts';
import { scenarioText } from './text.ts';

export interface ScenarioActions {
  /** Loaded when the library is first opened. */
  fetchLibrary(): Promise<ScenarioLibrary>;
  /** How a scenario of the library ends; null when it could not be made. */
  fetchPreview(name: string): Promise<ScenarioPreview | null>;
  /** Of the library, from its start. The run before it can be had back by undo. */
  openScenario(name: string, how: { readonly playing: boolean }): Promise<void>;
  /** Any seed will do. */
  openRandomScenario(): void;
  /** What is wrong with it; nothing changes. */
  checkScenario(text: string): Promise<readonly TextProblem[]>;
  /** Opens the scenario that a text describes, from its start; with problems it does not, and nothing changes. */
  openScenarioText(text: string): Promise<readonly TextProblem[]>;
  /** The run that is shown, up to the end of what is known, as the text of a scenario file, with its notes and questions. */
  fetchScenarioText(title: string): Promise<string>;
  /** What failed of the scenario that is open, played anew: steps and expectations, in sentences. */
  testScenario(text: string): Promise<readonly TextProblem[]>;
}

export interface Scenarios {
  readonly actions: ScenarioActions;
  /** A scenario of the library as a run, from its start; null for a name that is none, or without a worker. */
  loadRun(name: string): Promise<StoredRun | null>;
  /** What a scenario of the library is when it is played; null likewise. */
  loadResult(name: string): Promise<ScenarioResult | null>;
  /** Of the library, or by its text: how it is called, what it is when it is played; null likewise. */
  load(source: Source): Promise<Sourced | null>;
}

type Source = { readonly scenario: string } | { readonly text: string };
interface Sourced extends PlayedScenario {
  readonly text: string;
}

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState & ScenarioState>;
  readonly environment: Pick<StoreEnvironment, 'randomSeed'>;
  readonly notices: Notices;
  readonly storage: DeviceStorage;
  readonly session: Pick<WorkerSession, 'request' | 'connect'>;
  readonly runs: Pick<Runs, 'switchTo'>;
  readonly policy: Pick<LessonPolicy, 'isLessonOpen'>;
}

export function createScenarios({
  store,
  environment,
  notices,
  storage,
  session,
  runs,
  policy,
}: Dependencies): Scenarios {
  const runner = createScenarioRunner(session);
  trackCompletion({ store, storage }, runner.getCached);

  async function load(source: Source): Promise<Sourced | null> {
    const text = 'text' in source ? source.text : await loadScenarioText(source.scenario);
    const whole = text === null ? null : await runner.playCached(text);
    return text !== null && whole !== null ? { ...whole, text } : null;
  }
  async function runNamed(name: string): Promise<StoredRun | null> {
    const whole = await load({ scenario: name });
    return whole && toScenarioRun(whole.result, { name, title: whole.title, text: whole.text });
  }

  async function visit(stored: StoredRun, playing: boolean): Promise<boolean> {
    const problem = await runs.switchTo(stored, { playing, addHistoryEntry: true });
    if (problem === '') store.setState({ page: 'run' });
    else notices.show('problem', scenarioText.refused(problem));
    return problem === '';
  }

  async function openRandomScenario(): Promise<void> {
    const seed = environment.randomSeed();
    const result = await runner.playRandom(seed);
    if (result === null) return;
    if (!(await visit(toScenarioRun(result, { name: '', title: scenarioText.surprise(seed), text: '' }), true))) return;
    const { options, commands } = result.run;
    const faults = commands.filter(({ name, args }) => isFault(name, args)).length;
    const another = { label: scenarioText.another, run: () => void openRandomScenario() };
    notices.show('info', scenarioText.surprised(options.servers, faults), 'surprise', another);
  }

  const actions: ScenarioActions = {
    fetchLibrary: loadLibrary,
    async fetchPreview(name) {
      const text = await loadScenarioText(name);
      return text === null ? null : runner.preview(text);
    },
    async openScenario(name, { playing }) {
      const stored = await runNamed(name);
      if (stored === null) notices.show('problem', scenarioText.notThere(name));
      else await visit(stored, playing);
    },
    openRandomScenario,
    checkScenario: runner.check,
    async openScenarioText(text) {
      const played = await runner.play(text);
      if ('problems' in played) return played.problems;
      await visit(toScenarioRun(played.result, { name: '', title: played.title, text }), false);
      return [];
    },
    async fetchScenarioText(title) {
      const state = store.getState();
      const { bookmarks, branch, scenario } = state;
      const marked = bookmarks.filter((one) => one.branch === branch && one.note !== '');
      // As it was written it says more than a record of it: what is expected, and for whom it is.
      if (
        scenario?.text &&
        scenario.title === title &&
        marked.length === 0 &&
        !policy.isLessonOpen() &&
        isScenarioUnchanged(state)
      )
        return scenario.text;
      const notes = [
        ...getBranchStory(state).map(({ moment, note, question }) => ({
          moment,
          note,
          question: atEnd(toCompleteQuestion(question)),
        })),
        ...marked.map(({ moment, note }) => ({ moment, note, question: null })),
      ];
      const reply = await session.request({ type: 'exportScenario', title, notes });
      return reply?.value ?? '';
    },
    async testScenario(text) {
      const played = await runner.play(text);
      return 'problems' in played ? played.problems : played.unmet;
    },
  };

  return {
    actions,
    loadRun: runNamed,
    loadResult: async (name) => (await load({ scenario: name }))?.result ?? null,
    load,
  };
}

/** A record has no labelled steps. */
const atEnd = (question: ScenarioQuestion | null): ScenarioQuestion | null =>
  question === null || question.until === '' ? question : { ...question, until: 'end' };
