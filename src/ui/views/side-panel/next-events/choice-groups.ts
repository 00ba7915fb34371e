/** Groups the choices for display. A choice is an event that the user can pick to happen next. */
import type { NextEventChoice, Selection } from '../../../store/index.ts';

interface Groups {
  readonly messages: readonly NextEventChoice[];
  /** Disk writes that can complete. */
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
/** The commands that make a timer expire. On a leader, the election timer's command is `checkQuorum`. */
const TIMER_COMMANDS = ['heartbeat', 'checkQuorum', 'timeout', 'expireMinTimeout'] as const;
export type TimerCommandName = (typeof TIMER_COMMANDS)[number];

export function groupChoices(choices: readonly NextEventChoice[]): Groups {
  const ofKind = (kind: NextEventChoice['subject']['kind']) => choices.filter(({ subject }) => subject.kind === kind);
  const byCommand = TIMER_COMMANDS.map((commandName) => ({
    commandName,
    choices: choices.filter(({ subject, commands }) => subject.kind === 'timer' && commands[0]?.name === commandName),
  }));
  return {
    messages: ofKind('message'),
    writes: ofKind('write'),
    timers: byCommand.flatMap((group) => (group.choices.length < MIN_GROUPED_TIMERS ? group.choices : [])),
    timerGroups: byCommand.filter((group) => group.choices.length >= MIN_GROUPED_TIMERS),
  };
}

/** Returns a React key that is stable for as long as the choice is available. */
export function choiceKey({ subject }: NextEventChoice): string {
  switch (subject.kind) {
    case 'message':
      return `m${subject.message}`;
    case 'write':
      return `w${subject.server} ${subject.lastIndex}`;
    case 'timer':
      return `t${subject.server} ${subject.timer}`;
  }
}

/** Returns the message or server to select in the cluster view for a choice. */
export const selectionForChoice = ({ subject }: NextEventChoice): Selection =>
  subject.kind === 'message'
    ? { kind: 'message', message: subject.message }
    : { kind: 'server', server: subject.server };

export const isChoiceSelected = ({ subject }: NextEventChoice, selection: Selection): boolean =>
  subject.kind === 'message'
    ? selection.kind === 'message' && selection.message === subject.message
    : selection.kind === 'server' && selection.server === subject.server;
