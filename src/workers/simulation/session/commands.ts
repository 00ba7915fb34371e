/**
 * The requests that change the run: commands, and showing, renaming or removing a branch. The `eventFilter`
 * of a result says which events the next update for the page describes: 'all', or only 'key' events such as elections.
 */
import { issueOnBranch, branchInfos, removeBranch, renameBranch, showBranch } from '#history/index.ts';
import { TOO_MANY_BRANCHES } from '#history/branches/issue-command.ts';
import { forkHistory } from '#history/record/fork.ts';
import { type CommandArgs, commandRejection, parseCommand } from '#sim/index.ts';
import type { BranchChange } from '../protocol.ts';
import {
  type SessionChangeResult,
  currentHistory,
  sessionChangeFailure,
  type SimulationSession,
  bumpHistoryVersion,
} from './session.ts';

/** Runs a command. A command before the end of the recorded run starts a new branch. */
export function runCommand(
  session: SimulationSession,
  unparsedCommand: { readonly name: string; readonly args: CommandArgs },
): SessionChangeResult {
  const parsed = parseCommand(unparsedCommand);
  if (!parsed.ok) return sessionChangeFailure('badRequest', parsed.problem);
  const { name, args } = parsed.command;
  const rejection = commandRejection(currentHistory(session).world, name, args);
  if (rejection !== null) return { eventFilter: 'all', rejection };
  const historyBefore = currentHistory(session);
  if (!issueOnBranch(session.branches, name, args).ok)
    return sessionChangeFailure('tooManyBranches', TOO_MANY_BRANCHES);
  // If the command started a branch, a new history version makes the page discard replies about the previous branch.
  if (currentHistory(session) !== historyBefore) bumpHistoryVersion(session);
  return { eventFilter: 'all' };
}

export function discardFuture(session: SimulationSession): SessionChangeResult {
  const history = currentHistory(session);
  Object.assign(history, forkHistory(history));
  bumpHistoryVersion(session);
  return { eventFilter: 'key' };
}

export function changeBranch(session: SimulationSession, change: BranchChange): SessionChangeResult {
  const { branches } = session;
  const infos = branchInfos(branches);
  if (!infos.some(({ id }) => id === change.branch)) {
    const ids = infos.map(({ id }) => id).join(', ');
    return sessionChangeFailure('badRequest', `There is no branch ${change.branch}. Available branches: ${ids}.`);
  }
  const historyBefore = currentHistory(session);
  switch (change.op) {
    case 'show':
      showBranch(branches, change.branch);
      break;
    case 'rename':
      renameBranch(branches, change.branch, change.name);
      break;
    case 'remove':
      if (!removeBranch(branches, change.branch))
        return sessionChangeFailure(
          'badRequest',
          infos.length === 1 ? CANNOT_REMOVE_ONLY_BRANCH : CANNOT_REMOVE_ROOT_BRANCH,
        );
  }
  if (currentHistory(session) !== historyBefore) bumpHistoryVersion(session);
  return { eventFilter: 'key' };
}

const CANNOT_REMOVE_ONLY_BRANCH = 'You can’t remove the only branch.';
const CANNOT_REMOVE_ROOT_BRANCH = 'You can’t remove this branch, because the other branches fork from it.';
