/** Notes and questions that the reader puts into the run that is shown: it becomes a scenario of his own by that. */
import type { StoryStep } from '../../../formats/scenario/index.ts';
import type { ScenarioQuestion } from '../../../formats/scenario/types.ts';
import type { Notices } from '../notices/notices.ts';
import type { PlaybackActions } from '../playback/playback.ts';
import type { OpenScenario, RunState } from '../run/state.ts';
import { getBranchStory } from '../run/story.ts';
import type { SliceStore } from '../slice.ts';
import { scenarioText } from './text.ts';

export interface StoryEditorActions {
  /** A note at the present moment, or a question; what is told there already goes on. */
  addStoryStep(kind: 'note' | 'question'): Promise<void>;
  /** By its position in the story. */
  updateStoryStep(at: number, changes: Partial<Pick<StoryStep, 'note' | 'question'>>): void;
  removeStoryStep(at: number): void;
  setScenarioTitle(title: string): void;
}

const ANSWER = { text: '', right: false, because: '' } as const;
const EMPTY: ScenarioQuestion = { text: '', answers: [ANSWER, ANSWER], until: '' };

interface Dependencies {
  readonly store: SliceStore<RunState>;
  readonly notices: Notices;
  readonly playback: Pick<PlaybackActions, 'pause'>;
}

export function createStoryEditor({ store, notices, playback }: Dependencies): StoryEditorActions {
  const { getState, setState, subscribe } = store;

  /** Of a scenario that was somebody else's what belongs to the shown line is taken over. */
  function tell(change: (story: readonly StoryStep[]) => readonly StoryStep[], title?: string): void {
    const state = getState();
    if (state.run === null) return;
    const told = getBranchStory(state);
    const story = change(told)
      .toSorted((a, b) => a.moment.events - b.moment.events)
      .map((step, index) => ({ ...step, index }));
    const scenario: OpenScenario = {
      name: '',
      title: title ?? state.scenario?.title ?? scenarioText.mine,
      story,
      acts: state.run.commands,
      text: '',
      branch: state.branch,
    };
    setState({ scenario });
    const left = state.scenario;
    if (left?.name === '' && left.story.length > told.length) offer(scenarioText.elsewhere, left);
  }

  /** Nothing that somebody has written is gone for good. */
  function offer(text: string, scenario: OpenScenario | null): void {
    notices.show('info', text, 'story', { label: scenarioText.restore, run: () => setState({ scenario }) });
  }

  /** Until the last picture has come the clock runs on a little. */
  async function stand(): Promise<void> {
    playback.pause();
    if (!getState().playing) return;
    await new Promise<void>((resolve) => {
      const stop = subscribe(({ playing }) => {
        if (playing) return;
        stop();
        resolve();
      });
    });
  }

  return {
    async addStoryStep(kind) {
      await stand();
      const { events, clock } = getState();
      const question = kind === 'question' ? EMPTY : null;
      tell((story) => {
        const there = story.find(({ moment }) => moment.events === events);
        const told = { index: 0, moment: { events, now: clock }, note: '', question };
        if (there === undefined) return [...story, told];
        return story.map((step) => (step === there ? { ...step, question: step.question ?? question } : step));
      });
    },
    updateStoryStep: (at, changes) =>
      tell((story) => story.map((step, i) => (i === at ? { ...step, ...changes } : step))),
    removeStoryStep(at) {
      const { scenario } = getState();
      const kind = scenario?.story[at]?.question ? 'question' : 'note';
      tell((story) => story.filter((_, i) => i !== at));
      offer(scenarioText.removed[kind], scenario);
    },
    setScenarioTitle: (title) => tell((story) => story, title),
  };
}

/** What is missing before anybody can be asked; '' for nothing. */
export function whyQuestionIncomplete({ text, answers }: ScenarioQuestion): string {
  const given = answers.filter((answer) => answer.text.trim() !== '');
  if (text.trim() === '') return scenarioText.noQuestion;
  if (given.length < 2) return scenarioText.fewAnswers;
  return given.some(({ right }) => right) ? '' : scenarioText.noneRight;
}

/** As it can be asked, without the answers that are empty; null while something is missing. */
export function toCompleteQuestion(question: ScenarioQuestion | null): ScenarioQuestion | null {
  if (question === null || whyQuestionIncomplete(question) !== '') return null;
  return { ...question, answers: question.answers.filter(({ text }) => text.trim() !== '') };
}
