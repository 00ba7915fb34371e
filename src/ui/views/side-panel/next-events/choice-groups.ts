/** The choices in their groups, and timers of one kind together where there are many. */
import type { NextEventChoice, Selection } from '../../../store/index.ts';

interface Groups {
  readonly messages: readonly NextEventChoice[];
  readonly writes: readonly NextEventChoice[];
  /** Timers that have a row of their own. */
  readonly timers: readonly NextEventChoice[];
  /** Acts that so many timers have in common that they are a row of buttons. */
  readonly crowds: readonly { readonly act: TimerCommandName; readonly choices: readonly NextEventChoice[] }[];
}

/** From so many timers of one kind on, they are a row of buttons. */
const MIN_GROUPED_TIMERS = 4;
/** What timers do when they run out: that of an election has a leader check its quorum. */
const TIMER_COMMANDS = ['heartbeat', 'checkQuorum', 'timeout', 'silence'] as const;
export type TimerCommandName = (typeof TIMER_COMMANDS)[number];

export function groupChoices(choices: readonly NextEventChoice[]): Groups {
  const of = (kind: NextEventChoice['what']['kind']) => choices.filter(({ what }) => what.kind === kind);
  const byAct = TIMER_COMMANDS.map((act) => ({
    act,
    choices: choices.filter(({ what, acts }) => what.kind === 'timer' && acts[0]?.name === act),
  }));
  return {
    messages: of('message'),
    writes: of('write'),
    timers: byAct.flatMap((one) => (one.choices.length < MIN_GROUPED_TIMERS ? one.choices : [])),
    crowds: byAct.filter((one) => one.choices.length >= MIN_GROUPED_TIMERS),
  };
}

/** The same choice has the same key as long as it can be chosen. */
export function choiceKey({ what }: NextEventChoice): string {
  switch (what.kind) {
    case 'message':
      return `m${what.message}`;
    case 'write':
      return `w${what.server} ${what.lastIndex}`;
    case 'timer':
      return `t${what.server} ${what.timer}`;
  }
}

/** What stands for it on the stage. */
export const selectionForChoice = ({ what }: NextEventChoice): Selection =>
  what.kind === 'message' ? { kind: 'message', message: what.message } : { kind: 'server', server: what.server };

export const isChoiceSelected = ({ what }: NextEventChoice, selection: Selection): boolean =>
  what.kind === 'message'
    ? selection.kind === 'message' && selection.message === what.message
    : selection.kind === 'server' && selection.server === what.server;
