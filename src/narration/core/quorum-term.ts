/**
 * Sentences about what a server counts call its quorum a majority. That word always means more than half, so they
 * say "quorum" while a rule that is off gives it another size.
 */
import type { RichText } from './parts.ts';

export const withQuorumTerm = (text: string, isResized = false): string =>
  isResized
    ? text.replaceAll(/([Mm])ajorit(y|ies)/g, (_, m, end) => `${m === 'M' ? 'Q' : 'q'}uorum${end === 'y' ? '' : 's'}`)
    : text;

export const partsWithQuorumTerm = (parts: RichText, isResized = false): RichText =>
  isResized ? parts.map((part) => (typeof part === 'string' ? withQuorumTerm(part, true) : part)) : parts;
