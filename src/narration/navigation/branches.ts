/** Branches in words. */
import { type BranchId, type BranchInfo, NO_BRANCH } from '../../history/index.ts';
import type { CommandArgs } from '../../sim/commands/params.ts';
import type { CommandName } from '../../sim/index.ts';
import type { MessageSummary } from '../../sim/state/types.ts';
import { type BranchMessages, BRANCH_TEXT } from './branch-text.ts';

/** Its own name, or one made from the act that opened it: "S5 crashes"; "Original run" where nothing was done. */
export function branchName({ name, firstCommand, message }: BranchInfo, words: BranchMessages = BRANCH_TEXT): string {
  return name || (firstCommand === null ? words.asItWas : actionName({ ...firstCommand, message }, words));
}

interface Act {
  readonly name: CommandName;
  readonly args: CommandArgs;
  readonly message?: MessageSummary | undefined;
}
/** What was done, in a few words: "S3’s vote dropped". */
export function actionName({ name, args, message }: Act, words: BranchMessages = BRANCH_TEXT): string {
  return words.act(name, args, message);
}

/** Why it cannot be removed; '' = it can. */
export function branchRemovalBlocker(
  { parent }: BranchInfo,
  count: number,
  words: BranchMessages = BRANCH_TEXT,
): string {
  return parent === NO_BRANCH ? words.stays(count) : '';
}

/** What is said when branches went. */
export const branchesRemovedText = (ids: readonly BranchId[], words: BranchMessages = BRANCH_TEXT): string =>
  words.removed(ids);

/** What stands behind its name: "forks at 1.288 s, S4 is elected in term 4 at 1.307 s" or "forks at 1.290 s, ends at 1.318 s". */
export function branchSummary({ parent, fork, leader, end }: BranchInfo, words: BranchMessages = BRANCH_TEXT): string {
  const became = leader === null ? words.ends(end.now) : words.leads(leader.server, leader.term, leader.at);
  return parent === NO_BRANCH ? became : `${words.forks(fork.now)}, ${became}`;
}
