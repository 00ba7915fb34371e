/** The lines of a run that exist side by side, and which of them is shown. */
import { thinSharedCheckpoints } from '../record/checkpoint.ts';
import { dropCaches } from '../record/fork.ts';
import type { History } from '../record/history.ts';
import { isBefore, type Moment } from '../record/moment.ts';
import type { RunCommand } from '../../sim/state/types.ts';
import { type BranchId, type BranchInfo, NO_BRANCH, type WhatIfSwitch } from './types.ts';

/** One line. A value: whatever changes makes a new one, so that what was can be had again. Its history lives on. */
export interface Branch {
  readonly id: BranchId;
  readonly name: string;
  readonly parent: BranchId;
  readonly fork: Moment;
  readonly firstCommand: RunCommand | null;
  readonly history: History;
  /** Of a line whose many commands were one act: which act, and where one was before. */
  readonly replay?: BranchReplay;
}

export interface BranchReplay {
  /** The rule or option with which a line was lived again; null for a run that a search has found. */
  readonly turnedOn: WhatIfSwitch | null;
  /** The branch that was shown, and where in it. */
  readonly from: BranchId;
  readonly at: Moment;
  /** As many commands of the line belong to the replay; what was done in it since comes after them. */
  readonly commands: number;
}

export interface Branches {
  /** Those that are listed, by number. */
  list: readonly Branch[];
  shown: BranchId;
  nextId: BranchId;
  /** What `redo` brings back, the next one last; emptied by the next act. */
  undone: readonly RedoEntry[];
  /** Branches that were removed since the last act: `undo` brings them back, the last one first. */
  removed: readonly RemovedBranch[];
  /** What was told last, while it holds. */
  infoCache: {
    readonly list: readonly Branch[];
    readonly shown: BranchId;
    readonly infos: readonly BranchInfo[];
  } | null;
}

/** An act that was taken back, a removal, or a replay. */
export type RedoEntry =
  | { readonly kind: 'removal'; readonly branch: BranchId }
  | {
      readonly kind: 'replay';
      readonly turnedOn: BranchReplay['turnedOn'];
      readonly undoneBranch: Branch;
      /** Where in it one was. */
      readonly at: Moment;
    }
  | {
      readonly kind: 'command';
      readonly command: RunCommand;
      /** What was shown, and the moment just after the act. */
      readonly shown: BranchId;
      readonly after: Moment;
      /** The line that has the act; without a number where nothing happened in it afterwards, so that it is not listed. */
      readonly undoneBranch: Branch;
      /** The branch that goes on without it under its own number, when the act had not made it; else NO_BRANCH. */
      readonly continuedAs: BranchId;
      /** The branch that had been listed as the one that goes on without the act; null when there was none. */
      readonly replaced: Branch | null;
    };

interface RemovedBranch {
  readonly branch: BranchId;
  /** It and those that forked from it. */
  readonly subtree: readonly Branch[];
  readonly shown: BranchId;
  readonly undone: readonly RedoEntry[];
}

export function createBranches(history: History): Branches {
  const fork = { events: 0, now: 0 };
  const first: Branch = { id: 1, name: '', parent: NO_BRANCH, fork, firstCommand: null, history };
  return { list: [first], shown: 1, nextId: 2, undone: [], removed: [], infoCache: null };
}

export const branchById = ({ list }: Branches, id: BranchId): Branch | undefined =>
  list.find((branch) => branch.id === id);

export const shownBranch = (branches: Branches): Branch => branchById(branches, branches.shown)!;

/** The line that is shown. */
export const shownHistory = (branches: Branches): History => shownBranch(branches).history;

/**
 * The branch whose own part of the line of `branch` holds this moment: itself, or one that it comes from. The moment at
 * which it parts from its parent is still the parent's.
 */
export function owningBranch(branches: Branches, branch: Branch, moment: Moment): Branch {
  const parent = branchById(branches, branch.parent);
  return parent !== undefined && !isBefore(branch.fork, moment) ? owningBranch(branches, parent, moment) : branch;
}

/** It and all that it comes from, the first branch last. */
export function lineageOf(branches: Branches, branch: Branch): readonly Branch[] {
  const parent = branchById(branches, branch.parent);
  return parent === undefined ? [branch] : [branch, ...lineageOf(branches, parent)];
}

/** The last moment that two branches share; null for one and the same. */
export function divergenceOf(branches: Branches, a: Branch, b: Branch): Moment | null {
  const ofA = lineageOf(branches, a);
  const ofB = lineageOf(branches, b);
  const common = ofA.findIndex((branch) => ofB.includes(branch));
  const forks = [ofA[common - 1], ofB[ofB.indexOf(ofA[common]!) - 1]].flatMap((branch) => branch?.fork ?? []);
  return forks.reduce<Moment | null>((first, fork) => (first === null || isBefore(fork, first) ? fork : first), null);
}

/** A line that is not looked at any more keeps only what cannot be made again at once. */
export function releaseBranch({ list }: Branches, branch: Branch): void {
  dropCaches(branch.history);
  thinSharedCheckpoints(list.map(({ history }) => history));
}

export const sortById = (list: readonly Branch[]): readonly Branch[] => [...list].sort((a, b) => a.id - b.id);

/** Lists and shows a line that parts from the shown one. Like any act, it ends what could be redone. */
export function openBranch(branches: Branches, line: Omit<Branch, 'id' | 'name' | 'parent'>): void {
  const shown = shownBranch(branches);
  releaseBranch(branches, shown);
  const child: Branch = {
    id: branches.nextId++,
    name: '',
    parent: owningBranch(branches, shown, line.fork).id,
    ...line,
  };
  branches.undone = [];
  branches.removed = [];
  branches.list = [...branches.list, child];
  branches.shown = child.id;
}
