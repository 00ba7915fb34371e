/** What is said of a rule, and a maker for each box. */
export type RuleBox =
  | 'State'
  | 'RequestVote'
  | 'AppendEntries'
  | 'Rules for servers'
  | 'InstallSnapshot'
  | 'Staying available'
  | 'Changing the members'
  | 'Clients and reads';

export interface RuleEntry {
  /** The box of Figure 2 that the rule stands in, or comes closest to; Figure 13; or what lies beyond both. */
  readonly box: RuleBox;
  /** Section of the extended paper, and of the dissertation ("diss."); of one alone where the other is silent. */
  readonly section: string;
  /** The rule in one sentence. At most 90 characters: two lines of a narrow panel. */
  readonly line: string;
  /** Where it lives when no moment of a run could report it, because the code has no other way to behave. */
  readonly byConstruction?: string;
}

/* The worker needs the ids alone: what is marked so is left out where nobody reads it. */
export const defineStateRule = /* @__NO_SIDE_EFFECTS__ */ (section: string, line: string, byConstruction?: string) =>
  entry('State', section, line, byConstruction);
export const defineRequestVoteRule = /* @__NO_SIDE_EFFECTS__ */ (
  section: string,
  line: string,
  byConstruction?: string,
) => entry('RequestVote', section, line, byConstruction);
export const defineAppendEntriesRule = /* @__NO_SIDE_EFFECTS__ */ (
  section: string,
  line: string,
  byConstruction?: string,
) => entry('AppendEntries', section, line, byConstruction);
export const defineServerRule = /* @__NO_SIDE_EFFECTS__ */ (section: string, line: string, byConstruction?: string) =>
  entry('Rules for servers', section, line, byConstruction);
export const snapshot = /* @__NO_SIDE_EFFECTS__ */ (section: string, line: string, byConstruction?: string) =>
  entry('InstallSnapshot', section, line, byConstruction);
export const availability = /* @__NO_SIDE_EFFECTS__ */ (section: string, line: string, byConstruction?: string) =>
  entry('Staying available', section, line, byConstruction);
export const defineMembershipRule = /* @__NO_SIDE_EFFECTS__ */ (
  section: string,
  line: string,
  byConstruction?: string,
) => entry('Changing the members', section, line, byConstruction);
export const clients = /* @__NO_SIDE_EFFECTS__ */ (section: string, line: string, byConstruction?: string) =>
  entry('Clients and reads', section, line, byConstruction);

function entry(box: RuleBox, section: string, line: string, byConstruction?: string): RuleEntry {
  return byConstruction === undefined ? { box, section, line } : { box, section, line, byConstruction };
}
