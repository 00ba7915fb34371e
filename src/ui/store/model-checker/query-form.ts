/** The form of "Can this happen?": a start, a question and bounds, and what is shown beside it. */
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
  /** Null until the worker has looked at the start. */
  readonly form: ModelCheckForm | null;
  readonly shown: ModelCheckOutput;
}

export interface ModelCheckForm extends ModelCheckProposal {
  readonly start: ModelCheckStart;
  /** The bounds that the reader has set; the others follow the question. */
  readonly own: Partial<ModelCheckBounds>;
}

export type ModelCheckOutput =
  | { readonly kind: 'nothing' | 'waiting' }
  | { readonly kind: 'problem'; readonly problem: string }
  | { readonly kind: 'answer'; readonly id: number }
  | { readonly kind: 'need'; readonly rule: MutantId; readonly need: Exclude<RuleNecessity, { kind: 'search' }> }
  | {
      readonly kind: 'next';
      readonly start: ModelCheckStart;
      readonly prospects: readonly NextOutcome[];
      readonly chosen: ChosenPath | null;
    };

interface ChosenPath {
  readonly prospect: NextOutcome;
  readonly run: RunDiagram;
}

export interface QueryFormActions {
  readonly useQueryForm: UseBoundStore<StoreApi<QueryFormState>>;
  /** Fills in the form, and answers at once where the question is known. */
  ask(ask: ModelCheckPreset): Promise<void>;
  /** Without one, the present moment of the run. */
  setStart(start?: ModelCheckStart): Promise<void>;
  setRuleOff(off: MutantId | undefined): Promise<void>;
  setQuestion(question: ModelCheckQuery): Promise<void>;
  setBounds(bounds: Partial<ModelCheckBounds>): void;
  search(): Promise<void>;
  /** Puts an earlier search into the form again and shows it; with `bounds`, searches anew within those. */
  recall(answer: ModelCheckEntry, bounds?: ModelCheckBounds): Promise<void>;
  lookAhead(): Promise<void>;
  choose(prospect: NextOutcome): Promise<void>;
  /** No worker outlives the page. */
  leave(): Promise<void>;
}

export const toModelCheckQuery = ({ start, question, bounds, own }: ModelCheckForm): ModelCheckRequest => ({
  start,
  question,
  bounds: { ...bounds, ...own },
});

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState & LessonState>;
  readonly actions: Pick<SharingActions, 'fetchStateHash'>;
}

export function createQueryForm(
  { store, actions }: Dependencies,
  client: ModelCheckerClient,
  answers: ModelCheckResults,
): QueryFormActions {
  const useQueryForm = create<QueryFormState>()(() => ({ form: null, shown: { kind: 'waiting' } }));
  const { getState, setState } = useQueryForm;
  const show = (shown: ModelCheckOutput) => setState({ shown });
  const changeForm = (changes: Partial<ModelCheckForm>) =>
    setState(({ form }) => ({ form: form && { ...form, ...changes } }));
  let turn = Promise.resolve();

  /** One after the other: a search that is asked for right after a change has the bounds that go with that change. */
  const inTurn = (act: () => Promise<void> | void): Promise<void> =>
    (turn = turn.then(act).catch((error: Error) => show({ kind: 'problem', problem: error.message })));
  const withForm = (act: (form: ModelCheckForm) => Promise<void> | void): Promise<void> =>
    inTurn(() => {
      const { form } = getState();
      return form === null ? undefined : act(form);
    });

  async function present(): Promise<ModelCheckStart> {
    // The answer comes behind the last frame of a run that has just been paused.
    await actions.fetchStateHash();
    const state = store.getState();
    if (whyNoCommand(state) !== '') throw new Error(whyNoCommand(state));
    const { run, events, clock } = state;
    return run === null ? { kind: 'small' } : { kind: 'moment', run, moment: { events, now: clock } };
  }
  async function fill(
    start: ModelCheckStart,
    question: ModelCheckQuery | null,
    own: ModelCheckForm['own'] = {},
  ): Promise<ModelCheckForm> {
    const form = { ...(await client.request({ type: 'proposeCheck', start, question })), start, own };
    setState({ form });
    return form;
  }
  async function proposeAnew({ start, question }: ModelCheckForm): Promise<void> {
    const { bounds, unsafe } = await client.request({ type: 'proposeCheck', start, question });
    changeForm({ bounds, unsafe });
  }
  const search = (form: ModelCheckForm) => show({ kind: 'answer', id: answers.search(toModelCheckQuery(form)) });
  async function lookAhead({ start }: ModelCheckForm): Promise<void> {
    show({ kind: 'waiting' });
    const prospects = await client.request({ type: 'getNextOutcomes', start });
    show({ kind: 'next', start, prospects, chosen: prospects[0] ? await wayTo(prospects[0], start) : null });
  }
  async function wayTo(prospect: NextOutcome, start: ModelCheckStart): Promise<ChosenPath> {
    const choices = prospect.steps.map(({ choice }) => choice);
    return { prospect, run: await client.request({ type: 'playChoices', start, choices }) };
  }

  async function ask({ start, question }: ModelCheckPreset): Promise<void> {
    if (start?.kind === 'rule') {
      const need = await client.request({ type: 'getRuleNecessity', rule: start.rule });
      if (need.kind !== 'search') {
        await fill(await present(), null);
        return show({ kind: 'need', rule: start.rule, need });
      }
    }
    const form = await fill(start ?? (await present()), typeof question === 'object' ? question : null);
    if (question === 'next') await lookAhead(form);
    else if (start || question) search(form);
    else show({ kind: 'nothing' });
  }

  return {
    useQueryForm,
    ask: (what) => inTurn(() => ask(what)),
    setStart: (start) => inTurn(async () => void (await fill(start ?? (await present()), null))),
    setRuleOff(off) {
      const { form } = getState();
      if (form !== null) changeForm({ start: { ...form.start, off } });
      return withForm(proposeAnew);
    },
    setQuestion(question) {
      changeForm({ question });
      return withForm(proposeAnew);
    },
    setBounds: (bounds) => changeForm({ own: { ...getState().form?.own, ...bounds } }),
    search: () => withForm(search),
    recall: ({ id, query }, bounds) =>
      inTurn(async () => {
        const form = await fill(query.start, query.question);
        const own = Object.entries(bounds ?? query.bounds).filter(
          ([name, to]) => form.bounds[name as keyof ModelCheckBounds] !== to,
        );
        changeForm({ own: Object.fromEntries(own) });
        show({ kind: 'answer', id: bounds ? answers.search({ ...query, bounds }) : id });
      }),
    lookAhead: () => withForm(lookAhead),
    choose: (prospect) =>
      inTurn(async () => {
        const { shown } = getState();
        if (shown.kind === 'next') show({ ...shown, chosen: await wayTo(prospect, shown.start) });
      }),
    leave() {
      client.close();
      return inTurn(() => {
        client.close();
        answers.releaseAll();
        setState(useQueryForm.getInitialState());
      });
    },
  };
}
