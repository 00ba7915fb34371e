/** The description of a rule, and a function that defines one for each box. */

/** These values are released, so they serve as keys. The page shows the titles from `narration/rules/catalog.ts`. */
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
  /** The box of Figure 2 that the rule belongs to or is closest to, Figure 13, or an extension. */
  readonly box: RuleBox;
  /** A short, unique noun phrase: "Election restriction". */
  readonly name: string;
  /** The sections of the extended paper and of the dissertation ("diss.") that cover the rule. */
  readonly section: string;
  /** The statement of the rule. */
  readonly line: string;
  /** Why no event reports the rule, usually because the code has no other way to behave. */
  readonly byConstruction?: string;
}

type RuleFields = [name: string, section: string, line: string, byConstruction?: string];

/* The annotations let the bundler drop the text from bundles that never read it, such as the worker. */
export const defineStateRule = /* @__NO_SIDE_EFFECTS__ */ (...fields: RuleFields) => entry('State', fields);
export const defineRequestVoteRule = /* @__NO_SIDE_EFFECTS__ */ (...fields: RuleFields) => entry('RequestVote', fields);
export const defineAppendEntriesRule = /* @__NO_SIDE_EFFECTS__ */ (...fields: RuleFields) =>
  entry('AppendEntries', fields);
export const defineServerRule = /* @__NO_SIDE_EFFECTS__ */ (...fields: RuleFields) =>
  entry('Rules for servers', fields);
export const snapshot = /* @__NO_SIDE_EFFECTS__ */ (...fields: RuleFields) => entry('InstallSnapshot', fields);
export const availability = /* @__NO_SIDE_EFFECTS__ */ (...fields: RuleFields) => entry('Staying available', fields);
export const defineMembershipRule = /* @__NO_SIDE_EFFECTS__ */ (...fields: RuleFields) =>
  entry('Changing the members', fields);
export const clients = /* @__NO_SIDE_EFFECTS__ */ (...fields: RuleFields) => entry('Clients and reads', fields);

function entry(box: RuleBox, [name, section, line, byConstruction]: RuleFields): RuleEntry {
  return byConstruction === undefined ? { box, name, section, line } : { box, name, section, line, byConstruction };
}
