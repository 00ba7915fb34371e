/** Groups the possible next events for display. */
import type { NextEventChoice, Selection } from '../../../store/index.ts';

interface Groups {
  readonly messages: readonly NextEventChoice[];
  readonly writes: readonly NextEventChoice[];
  /** Timers that each get their own row. */
  readonly timers: readonly NextEventChoice[];
  /** Sets of timers that share a command and are numerous enough to share a row of buttons. */
  readonly timerGroups: readonly {
    readonly commandName: TimerCommandName;
    readonly choices: readonly NextEventChoice[];
  }[];
}

/** The number of timers of one kind at which they start to share a row. */
const MIN_GROUPED_TIMERS = 4;
/**
 * The commands that make a timer expire. On a leader, the election timer's command is `checkQuorum`. `silence` expires
 * a follower's leader contact timer.
 */
const TIMER_COMMANDS = ['heartbeat', 'checkQuorum', 'timeout', 'silence'] as const;
export type TimerCommandName = (typeof TIMER_COMMANDS)[number];

export function groupChoices(choices: readonly NextEventChoice[]): Groups {
  // `what` is the message, disk write or timer that a choice is about. `acts` lists its commands, default first.
  const ofKind = (kind: NextEventChoice['what']['kind']) => choices.filter(({ what }) => what.kind === kind);
  const byCommand = TIMER_COMMANDS.map((commandName) => ({
    commandName,
    choices: choices.filter(({ what, acts }) => what.kind === 'timer' && acts[0]?.name === commandName),
  }));
  return {
    messages: ofKind('message'),
    writes: ofKind('write'),
    timers: byCommand.flatMap((group) => (group.choices.length < MIN_GROUPED_TIMERS ? group.choices : [])),
    timerGroups: byCommand.filter((group) => group.choices.length >= MIN_GROUPED_TIMERS),
  };
}

/** Returns a React key that is stable for as long as the choice is available. */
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

/** Returns the message or server to select in the cluster view for a choice. */
export const selectionForChoice = ({ what }: NextEventChoice): Selection =>
  what.kind === 'message' ? { kind: 'message', message: what.message } : { kind: 'server', server: what.server };

export const isChoiceSelected = ({ what }: NextEventChoice, selection: Selection): boolean =>
  what.kind === 'message'
    ? selection.kind === 'message' && selection.message === what.message
    : selection.kind === 'server' && selection.server === what.server;
