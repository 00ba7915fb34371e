/** Words of the textbook, whether or not our texts use them: what each means in Raft, and what here shows it. */
import type { RuleId } from '../../raft/catalog/index.ts';
import type { CommandName, OptionId, SettingId } from '../../sim/index.ts';

export interface GlossaryEntry {
  /** As our texts call it. */
  readonly name: string;
  /** What else it is called, and what leads to it. */
  readonly aliases: readonly string[];
  /** What is true of it, in one or two sentences; of what cannot be seen here, that too. */
  readonly definition: string;
  /** As rules have it: the extended paper, and the dissertation ("diss."). */
  readonly section: string;
  /** What to open first, the most telling of each kind first. */
  readonly links: readonly GlossaryLink[];
}

/** A lesson or one of its steps, a scenario or a question by its id; a rule; a command, a dial or an option. */
export type GlossaryLink =
  | `lesson/${string}`
  | `scenario/${string}`
  | `question/${string}`
  | `rule/${RuleId}`
  | `act/${CommandName | SettingId}`
  | `act/option/${OptionId}`;

/** Topics of one concept. */
export interface GlossarySection {
  readonly title: string;
  readonly entries: readonly GlossaryEntry[];
}
