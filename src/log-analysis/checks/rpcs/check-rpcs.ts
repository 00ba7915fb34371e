import { checkAppliedEntries } from './applied-entries.ts';
import { checkElectionTimer } from './election-timer.ts';
import { checkCommitMajority, checkElectionMajority, findCommits } from './majorities.ts';
import { checkPersistence } from './persistence.ts';
import { checkReplyHandlers } from './reply-handlers.ts';
import { checkRequestHandlers } from './request-handlers.ts';
import type { RpcContext } from './rpc-context.ts';

/** Checks the rules of Figure 2 that only RPCs, saves and applied entries can show. */
export function checkRpcs(context: RpcContext): void {
  const commits = findCommits(context);
  checkPersistence(context, commits);
  checkElectionMajority(context);
  checkCommitMajority(context, commits);
  checkReplyHandlers(context);
  checkRequestHandlers(context);
  checkAppliedEntries(context);
  checkElectionTimer(context);
}
