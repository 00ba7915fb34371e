/** How much of a run fits into a line, in pixels. */
import { MAX_DIAGRAM_ENTRIES } from '../../../../workers/model-checker/protocol.ts';

export interface RunLogColumns {
  readonly count: number;
  /** From one cell to the next. */
  readonly pitch: number;
  readonly hasCommands: boolean;
}

const WITH_COMMAND = 55;
const TERM_ONLY = 27;
const NARROWEST_STEP = 92;
/** At both ends of a line together. */
const NAMES = 196;

/** Commands give way before entries do. Of logs that are longer still, the end is shown. */
export function runLogColumns(longest: number, room: number): RunLogColumns {
  const hasCommands = longest * WITH_COMMAND <= room;
  // An index of many digits needs the wide column.
  const pitch = hasCommands || longest > 99 ? WITH_COMMAND : TERM_ONLY;
  return {
    count: Math.min(longest, MAX_DIAGRAM_ENTRIES, Math.max(1, Math.floor(room / pitch))),
    pitch,
    hasCommands: pitch === WITH_COMMAND,
  };
}

/** As few lines as fit, about equally full. */
export function stepsPerLine(steps: number, width: number, { count, pitch }: RunLogColumns): number {
  const most = Math.max(2, Math.floor((width - NAMES - count * pitch) / NARROWEST_STEP));
  return Math.ceil(steps / Math.ceil(steps / most));
}
