/** The model checker's form (a start state, a question and bounds) and the output next to it. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import type { ModelCheckBounds, RuleNecessity, NextOutcome, ModelCheckQuery } from '../../../model-checker/types.ts';
import type { MutantId } from '../../../raft/mutants/index.ts';
import type {
  RunDiagram,
  ModelCheckProposal,
  ModelCheckRequest,
  ModelCheckStart,
} from '../../../workers/model-checker/protocol.ts';
import { whyNoCommand } from '../lessons/restrictions.ts';
import type { LessonState } from '../lessons/state.ts';
import type { RunState } from '../run/state.ts';
import type { SharingActions } from '../sharing/sharing.ts';
import type { SliceStore } from '../slice.ts';
import type { ModelCheckPreset, ViewState } from '../view/state.ts';
import type { ModelCheckerClient } from './client.ts';
import type { ModelCheckEntry, ModelCheckResults } from './results.ts';

export interface QueryFormState {
  /** Null until the worker has analyzed the start state. */
  readonly form: ModelCheckForm | null;
  readonly output: ModelCheckOutput;
}

export interface ModelCheckForm extends ModelCheckProposal {
  readonly start: ModelCheckStart;
  /** The bounds that the user has set. The others use the defaults for the question. */
  readonly customBounds: Partial<ModelCheckBounds>;
}

export type ModelCheckOutput =
  | { readonly kind: 'nothing' | 'waiting' }
  | { readonly kind: 'problem'; readonly problem: string }
  | { readonly kind: 'answer'; readonly id: number }
  /** Explains why a rule is needed, for a rule that the model checker has no search for. */
  | { readonly kind: 'need'; readonly rule: MutantId; readonly need: Exclude<RuleNecessity, { kind: 'search' }> }
  | {
      readonly kind: 'next';
      readonly start: ModelCheckStart;
      readonly outcomes: readonly NextOutcome[];
      readonly chosen: ChosenPath | null;
    };

interface ChosenPath {
  readonly prospect: NextOutcome;
  readonly run: RunDiagram;
}

export interface QueryFormActions {
  readonly useQueryForm: UseBoundStore<StoreApi<QueryFormState>>;
  /** Fills in the form, and starts the search immediately if the preset has a start or a question. */
  ask(ask: ModelCheckPreset): Promise<void>;
  /** Defaults to the current moment of the run. */
  setStart(start?: ModelCheckStart): Promise<void>;
  setRuleOff(disabledRule: MutantId | undefined): Promise<void>;
  setQuestion(question: ModelCheckQuery): Promise<void>;
  setBounds(bounds: Partial<ModelCheckBounds>): void;
  search(): Promise<void>;
  /**
   * Restores an earlier search in the form and shows its result. With `bounds`, repeats the search with those bounds.
   */
  recall(answer: ModelCheckEntry, bounds?: ModelCheckBounds): Promise<void>;
  lookAhead(): Promise<void>;
  choose(outcome: NextOutcome): Promise<void>;
  /** Call when the page closes. Terminates all workers and resets the form. */
  leave(): Promise<void>;
}

export const toModelCheckQuery = ({ start, question, bounds, customBounds }: ModelCheckForm): ModelCheckRequest => ({
  start,
  question,
  bounds: { ...bounds, ...customBounds },
});

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState & LessonState>;
  readonly actions: Pick<SharingActions, 'fetchStateHash'>;
}

export function createQueryForm(
  { store, actions }: Dependencies,
  client: ModelCheckerClient,
  results: ModelCheckResults,
): QueryFormActions {
  const useQueryForm = create<QueryFormState>()(() => ({ form: null, output: { kind: 'waiting' } }));
  const { getState, setState } = useQueryForm;
  const show = (output: ModelCheckOutput) => setState({ output });
  const changeForm = (changes: Partial<ModelCheckForm>) =>
    setState(({ form }) => ({ form: form && { ...form, ...changes } }));
  let queue = Promise.resolve();

  /** Runs tasks in order, so that a search right after a form change uses the bounds for that change. */
  const enqueue = (task: () => Promise<void> | void): Promise<void> =>
    (queue = queue.then(task).catch((error: Error) => show({ kind: 'problem', problem: error.message })));
  const withForm = (task: (form: ModelCheckForm) => Promise<void> | void): Promise<void> =>
    enqueue(() => {
      const { form } = getState();
      return form === null ? undefined : task(form);
    });

  async function getCurrentStart(): Promise<ModelCheckStart> {
    // Replies arrive in order, so this waits for the last frame of a run that was just paused.
    await actions.fetchStateHash();
    const state = store.getState();
    if (whyNoCommand(state) !== '') throw new Error(whyNoCommand(state));
    const { run, events, clock } = state;
    // Without an open run, start from the model checker's built-in small cluster.
    return run === null ? { kind: 'small' } : { kind: 'moment', run, moment: { events, now: clock } };
  }
  async function fill(
    start: ModelCheckStart,
    question: ModelCheckQuery | null,
    customBounds: ModelCheckForm['customBounds'] = {},
  ): Promise<ModelCheckForm> {
    const form = { ...(await client.request({ type: 'proposeCheck', start, question })), start, customBounds };
    setState({ form });
    return form;
  }
  async function refreshBounds({ start, question }: ModelCheckForm): Promise<void> {
    const { bounds, unsafe: disabledRules } = await client.request({ type: 'proposeCheck', start, question });
    changeForm({ bounds, unsafe: disabledRules });
  }
  const search = (form: ModelCheckForm) => show({ kind: 'answer', id: results.search(toModelCheckQuery(form)) });
  async function lookAhead({ start }: ModelCheckForm): Promise<void> {
    show({ kind: 'waiting' });
    const outcomes = await client.request({ type: 'getNextOutcomes', start });
    show({
      kind: 'next',
      start,
      outcomes,
      chosen: outcomes[0] ? await fetchPath(outcomes[0], start) : null,
    });
  }
  async function fetchPath(outcome: NextOutcome, start: ModelCheckStart): Promise<ChosenPath> {
    const choices = outcome.steps.map(({ choice }) => choice);
    return { prospect: outcome, run: await client.request({ type: 'playChoices', start, choices }) };
  }

  async function ask({ start, question }: ModelCheckPreset): Promise<void> {
    if (start?.kind === 'rule') {
      const necessity = await client.request({ type: 'getRuleNecessity', rule: start.rule });
      if (necessity.kind !== 'search') {
        await fill(await getCurrentStart(), null);
        return show({ kind: 'need', rule: start.rule, need: necessity });
      }
    }
    const form = await fill(start ?? (await getCurrentStart()), typeof question === 'object' ? question : null);
    if (question === 'next') await lookAhead(form);
    else if (start || question) search(form);
    else show({ kind: 'nothing' });
  }

  return {
    useQueryForm,
    ask: (preset) => enqueue(() => ask(preset)),
    setStart: (start) => enqueue(async () => void (await fill(start ?? (await getCurrentStart()), null))),
    setRuleOff(disabledRule) {
      const { form } = getState();
      if (form !== null) changeForm({ start: { ...form.start, off: disabledRule } });
      return withForm(refreshBounds);
    },
    setQuestion(question) {
      changeForm({ question });
      return withForm(refreshBounds);
    },
    setBounds: (bounds) => changeForm({ customBounds: { ...getState().form?.customBounds, ...bounds } }),
    search: () => withForm(search),
    recall: ({ id, query }, bounds) =>
      enqueue(async () => {
        const form = await fill(query.start, query.question);
        const customBounds = Object.entries(bounds ?? query.bounds).filter(
          ([name, limit]) => form.bounds[name as keyof ModelCheckBounds] !== limit,
        );
        changeForm({ customBounds: Object.fromEntries(customBounds) });
        show({ kind: 'answer', id: bounds ? results.search({ ...query, bounds }) : id });
      }),
    lookAhead: () => withForm(lookAhead),
    choose: (outcome) =>
      enqueue(async () => {
        const { output } = getState();
        if (output.kind === 'next') show({ ...output, chosen: await fetchPath(outcome, output.start) });
      }),
    leave() {
      client.close();
      return enqueue(() => {
        client.close();
        results.releaseAll();
        setState(useQueryForm.getInitialState());
      });
    },
  };
}
