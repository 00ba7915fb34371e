/** Phrases that the text of several features shares. */
import type { Index, ServerId, Term } from '../../raft/core/types.ts';
import { type RichText, S, say, T } from './parts.ts';
import { template } from './rule-templates.ts';

export const entries = (from: Index, to: Index): RichText =>
  from === to ? say`entry ${from}` : to === from + 1 ? say`entries ${from} and ${to}` : say`entries ${from} to ${to}`;

export const logEnd = (index: Index, term: Term): RichText =>
  index === 0 ? say`is empty` : say`ends with ${index} of term ${T(term)}`;

export const rejectionConclusionText = (me: ServerId): RichText => say`So ${S(me)} refuses.`;

export const RULE_IS_OFF = say`The rule against this is off.`;
export const OBSOLETE_RESPONSE_REASON = say`It answers a question that is no longer asked.`;

export const OLD_TERM_REASON = template(
  ['term', 'currentTerm'],
  (_, term, now) => say`The request is of term ${T(term)}, and this server is in term ${T(now)}.`,
);

export const ALREADY_VOTED_REASON = template(
  ['votedFor', 'term'],
  (me, votedFor, term) => say`It already voted for ${me === votedFor ? 'itself' : S(votedFor)} in term ${T(term)}.`,
);

export const startsTerm = (me: ServerId, term: Term): RichText =>
  say`${S(me)} starts term ${T(term)} and votes for itself`;

/** In joint consensus, the configuration that a count was about; `outgoing` is the fact of that name. */
export const oldOrNewLabel = (outgoing: number): string => (outgoing === 1 ? 'old' : 'new');

/** A command as it is named within a sentence. The log calls a new session `register`. */
export const commandName = (command: string): string => (command === 'register' ? 'a new session' : command);

export const clientRedirectText = (me: ServerId, client: number, leader: ServerId): RichText =>
  leader === 0 || leader === me ? say`${S(me)} turns C${client} away` : say`${S(me)} sends C${client} to ${S(leader)}`;
