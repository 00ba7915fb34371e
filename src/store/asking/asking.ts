/** The form of "Can this happen?": a start, a question and bounds, and what is shown beside it. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import type { Bounds, Need, Prospect, Question } from '../../questions/types.ts';
import type { DrawnRun, Proposal, Query, Start } from '../../questions/worker/protocol.ts';
import type { MutantId } from '../../raft/mutants.ts';
import { whyNoAct } from '../lessons/refusing.ts';
import type { Parts } from '../parts.ts';
import type { Ask } from '../view/state.ts';
import type { Answer, Answers } from './answers.ts';
import type { Client } from './client.ts';

export interface Asking {
  /** Null until the worker has looked at the start. */
  readonly form: Form | null;
  readonly shown: Shown;
}

export interface Form extends Proposal {
  readonly start: Start;
  /** The bounds that the reader has set; the others follow the question. */
  readonly own: Partial<Bounds>;
}

export type Shown =
  | { readonly kind: 'nothing' | 'waiting' }
  | { readonly kind: 'problem'; readonly problem: string }
  | { readonly kind: 'answer'; readonly id: number }
  | { readonly kind: 'need'; readonly rule: MutantId; readonly need: Exclude<Need, { kind: 'search' }> }
  | {
      readonly kind: 'next';
      readonly start: Start;
      readonly prospects: readonly Prospect[];
      readonly chosen: Way | null;
    };

interface Way {
  readonly prospect: Prospect;
  readonly run: DrawnRun;
}

export interface AskingActions {
  readonly useAsking: UseBoundStore<StoreApi<Asking>>;
  /** Fills in the form, and answers at once where the question is known. */
  ask(ask: Ask): Promise<void>;
  /** Without one, the present moment of the run. */
  setStart(start?: Start): Promise<void>;
  setRuleOff(off: MutantId | undefined): Promise<void>;
  setQuestion(question: Question): Promise<void>;
  setBounds(bounds: Partial<Bounds>): void;
  search(): Promise<void>;
  /** Puts an earlier search into the form again and shows it; with `bounds`, searches anew within those. */
  recall(answer: Answer, bounds?: Bounds): Promise<void>;
  lookAhead(): Promise<void>;
  choose(prospect: Prospect): Promise<void>;
  /** No worker outlives the page. */
  leave(): Promise<void>;
}

export const queryOf = ({ start, question, bounds, own }: Form): Query => ({
  start,
  question,
  bounds: { ...bounds, ...own },
});

export function createAsking(parts: Parts, client: Client, answers: Answers): AskingActions {
  const useAsking = create<Asking>()(() => ({ form: null, shown: { kind: 'waiting' } }));
  const { getState, setState } = useAsking;
  const show = (shown: Shown) => setState({ shown });
  const changeForm = (changes: Partial<Form>) => setState(({ form }) => ({ form: form && { ...form, ...changes } }));
  let turn = Promise.resolve();

  /** One after the other: a search that is asked for right after a change has the bounds that go with that change. */
  const inTurn = (act: () => Promise<void> | void): Promise<void> =>
    (turn = turn.then(act).catch((error: Error) => show({ kind: 'problem', problem: error.message })));
  const withForm = (act: (form: Form) => Promise<void> | void): Promise<void> =>
    inTurn(() => {
      const { form } = getState();
      return form === null ? undefined : act(form);
    });

  async function present(): Promise<Start> {
    // The answer comes behind the last frame of a run that has just been paused.
    await parts.actions.fetchDigest();
    const state = parts.store.getState();
    if (whyNoAct(state) !== '') throw new Error(whyNoAct(state));
    const { run, events, clock } = state;
    return run === null ? { kind: 'small' } : { kind: 'moment', run, moment: { events, now: clock } };
  }
  async function fill(start: Start, question: Question | null, own: Form['own'] = {}): Promise<Form> {
    const form = { ...(await client.ask('propose', start, question)), start, own };
    setState({ form });
    return form;
  }
  async function proposeAnew({ start, question }: Form): Promise<void> {
    const { bounds, unsafe } = await client.ask('propose', start, question);
    changeForm({ bounds, unsafe });
  }
  const search = (form: Form) => show({ kind: 'answer', id: answers.search(queryOf(form)) });
  async function lookAhead({ start }: Form): Promise<void> {
    show({ kind: 'waiting' });
    const prospects = await client.ask('prospects', start);
    show({ kind: 'next', start, prospects, chosen: prospects[0] ? await wayTo(prospects[0], start) : null });
  }
  async function wayTo(prospect: Prospect, start: Start): Promise<Way> {
    const choices = prospect.steps.map(({ choice }) => choice);
    return { prospect, run: await client.ask('play', start, choices) };
  }

  async function ask({ start, question }: Ask): Promise<void> {
    if (start?.kind === 'rule') {
      const need = await client.ask('need', start.rule);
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
    useAsking,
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
          ([name, to]) => form.bounds[name as keyof Bounds] !== to,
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
        setState(useAsking.getInitialState());
      });
    },
  };
}
