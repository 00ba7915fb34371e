/** What the diagram reads from the marks of an event. */
import { KEY_EVENT_MARKS, EventMark } from '../../../sim/state/types.ts';

interface Marked {
  readonly marks: number;
}

/** commitIndex grew in it. */
export const isCommitEvent = ({ marks }: Marked): boolean => (marks & EventMark.commit) !== 0;
/** Worth a stop: see `KEY_EVENT_MARKS`. */
export const isKeyEvent = ({ marks }: Marked): boolean => (marks & KEY_EVENT_MARKS) !== 0;
