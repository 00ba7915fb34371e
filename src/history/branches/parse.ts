/** Stored branches, from anywhere, become valid ones. What is wrong with one costs it and those that fork from it. */
import { isInteger, isRecord } from '../../sim/util/validation.ts';
import { isBefore } from '../record/moment.ts';
import { parseMoment } from '../record/parse-moment.ts';
import { parseRun } from '../../sim/run-parser.ts';
import type { Run } from '../../sim/state/types.ts';
import { MAX_BRANCH_NAME_LENGTH } from './management.ts';
import { type BranchId, type StoredBranch, type StoredBranches, NO_BRANCH } from './types.ts';

interface ParsedBranches {
  /** Null when the branch that was shown is not among them. */
  readonly kept: StoredBranches | null;
  /** A sentence for everything that is left out. */
  readonly problems: readonly string[];
}

const MAX_BRANCH_ID = 1_000_000_000;

/** `run` says everything but the commands. */
export function parseBranches(raw: unknown, run: Run): ParsedBranches {
  if (!isRecord(raw) || !Array.isArray(raw['list']))
    return { kept: null, problems: ['The saved branches must be a list.'] };
  const problems: string[] = [];
  const read: StoredBranch[] = [];
  for (const item of raw['list'] as readonly unknown[]) {
    const branch = readBranch(item, run);
    if (typeof branch === 'string') problems.push(branch);
    else if (read.some(({ id }) => id === branch.id)) problems.push(`Two saved branches have the number ${branch.id}.`);
    else read.push(branch);
  }
  const list = read.filter((branch) => {
    const problem = lineageProblem(read, branch);
    if (problem !== '') problems.push(problem);
    return problem === '';
  });
  const shown = list.find(({ id }) => id === raw['shown'])?.id;
  if (shown === undefined)
    return { kept: null, problems: [...problems, 'The selected branch is missing from the saved branches.'] };
  const next = list.reduce((most, { id }) => Math.max(most, id), 0) + 1;
  return { kept: { list, shown, next: isInteger(raw['next'], next, MAX_BRANCH_ID) ? raw['next'] : next }, problems };
}

/** A branch, or the sentence that says why it is none. */
function readBranch(raw: unknown, run: Run): StoredBranch | string {
  if (!isRecord(raw) || !isInteger(raw['id'], 1, MAX_BRANCH_ID)) return 'A saved branch has no valid number.';
  const { id, name, parent, acted, shared } = raw;
  const wrong = (what: string) => `Branch ${id}: ${what}`;
  if (typeof name !== 'string' || typeof acted !== 'boolean' || !isInteger(parent, NO_BRANCH, MAX_BRANCH_ID)) {
    return wrong('its name, parent or first action is invalid.');
  }
  const fork = parseMoment(raw['fork']);
  const end = parseMoment(raw['end']);
  if (fork === null || end === null || isBefore(end, fork))
    return wrong('its fork point and end point must be valid times, with the fork first.');
  const parsed = parseRun({ ...run, commands: raw['commands'] });
  if (!parsed.ok) return wrong(parsed.problem);
  const { commands } = parsed.run;
  const begins = parent === NO_BRANCH ? !acted && shared === 0 : !acted || commands.length > 0;
  if (!isInteger(shared, 0, MAX_BRANCH_ID) || !begins || commands.some(({ at }) => at < fork.now)) {
    return wrong('its commands are inconsistent with its fork point.');
  }
  const given = [...name.trim()].slice(0, MAX_BRANCH_NAME_LENGTH).join('');
  return { id, name: given, parent, fork, acted, end, shared, commands };
}

/** Why there is no way from the first branch to this one; '' when there is. */
function lineageProblem(all: readonly StoredBranch[], branch: StoredBranch): string {
  const seen = new Set<BranchId>();
  for (let at: StoredBranch | undefined = branch; at !== undefined;) {
    if (seen.has(at.id)) return `Branch ${branch.id} has a cycle among its parent branches.`;
    seen.add(at.id);
    const { parent }: StoredBranch = at;
    if (parent === NO_BRANCH)
      return at === rootOf(all) ? '' : `Branch ${branch.id} does not descend from the original run.`;
    at = all.find(({ id }) => id === parent);
  }
  return `Branch ${branch.id} descends from a branch that is missing.`;
}

/** All lines of a run have their start in common. */
const rootOf = (all: readonly StoredBranch[]) => all.find(({ parent }) => parent === NO_BRANCH);
