/**
 * Taking acts back and doing them again. What an undo leaves behind is a line like any other: it is listed as a branch
 * when anything happened in it after the act. A redo exchanges the two lines again, so neither loses anything.
 */
import { forkHistory, dropCaches } from '../record/fork.ts';
import type { History } from '../record/history.ts';
import { isBefore, type Moment } from '../record/moment.ts';
import { seek } from '../record/navigation.ts';
import { eventById, eventsFrom, worldAt } from '../record/replay.ts';
import { messageOfCommand } from '../record/timeline-record.ts';
import type { EventId, MessageSummary, RunCommand } from '../../sim/state/types.ts';
import { type Branch, branchById, type Branches, sortById, shownBranch, type RedoEntry } from './branch.ts';
import { MAX_BRANCHES } from './issue-command.ts';
import { removeBranch } from './management.ts';
import { type BranchId, NO_BRANCH, type WhatIfSwitch } from './types.ts';
import { redoReplay, undoableReplay, undoReplay } from './undo-replay.ts';

/** What an undo or a redo would be about, so that its button can say so. */
export type Undoable =
  | { readonly kind: 'command'; readonly command: RunCommand; readonly message?: MessageSummary }
  | { readonly kind: 'removal'; readonly branch: BranchId }
  | { readonly kind: 'replay'; readonly turnedOn: WhatIfSwitch | null };
type UndoneCommand = Extract<RedoEntry, { kind: 'command' }>;

export function canUndo(branches: Branches): Undoable | null {
  const removed = branches.removed.at(-1);
  if (removed !== undefined) return { kind: 'removal', branch: removed.branch };
  const replay = undoableReplay(branches);
  if (replay !== null) return { kind: 'replay', turnedOn: replay.turnedOn };
  const { world, commandEvents, timeline } = shownBranch(branches).history;
  const command = world.run.commands[world.nextCommand - 1];
  if (command === undefined) return null;
  return { kind: 'command', command, ...messageOfCommand(timeline, command, commandEvents[world.nextCommand - 1]!) };
}

export function canRedo({ undone }: Branches): Undoable | null {
  const last = undone.at(-1);
  if (last?.kind === 'replay') return { kind: 'replay', turnedOn: last.turnedOn };
  if (last?.kind !== 'command') return last ?? null;
  const { command, undoneBranch } = last;
  return {
    kind: 'command',
    command,
    ...messageOfCommand(undoneBranch.history.timeline, command, undoneBranch.fork.events),
  };
}

/** Returns to just before the last act at or before the present, or a replay; false when there is none, or no room for its line. */
export function undo(branches: Branches): boolean {
  if (undoRemoval(branches)) return true;
  const replay = undoableReplay(branches);
  if (replay !== null) {
    undoReplay(branches, replay);
    return true;
  }
  const shown = shownBranch(branches);
  const { world, commandEvents } = shown.history;
  const command = world.run.commands[world.nextCommand - 1];
  if (command === undefined) return false;
  const id = commandEvents[world.nextCommand - 1]!;
  const owner = branchOfEvent(branches, shown, id);
  const after = momentAfterCommand(owner.history, id);
  const entry = { kind: 'command', command, shown: shown.id, after } as const;
  const undone =
    owner.firstCommand === command
      ? depart(branches, owner, { ...entry, undoneBranch: owner, continuedAs: NO_BRANCH, replaced: null })
      : exchange(branches, owner, entry, id);
  if (undone === null) return false;
  branches.undone = [...branches.undone, undone];
  return true;
}

/** Does again what was undone last; false when there is nothing, or no room for what has become without it. */
export function redo(branches: Branches): boolean {
  const last = branches.undone.at(-1);
  if (last === undefined) return false;
  if (last.kind === 'command' && !hasRoomToRedo(branches, last)) return false;
  if (last.kind === 'replay' && isFull(branches) && branchById(branches, last.undoneBranch.id) === undefined)
    return false;
  branches.undone = branches.undone.slice(0, -1);
  // What is left to be redone may be about branches that go with it: it comes back together with them.
  if (last.kind === 'removal') return removeBranch(branches, last.branch);
  if (last.kind === 'replay') {
    redoReplay(branches, last);
    return true;
  }
  if (last.continuedAs === NO_BRANCH) list(branches, last.undoneBranch);
  else exchangeBack(branches, last);
  branches.shown = (branchById(branches, last.shown) ?? shownBranch(branches)).id;
  seek(shownBranch(branches).history, last.after);
  return true;
}

/** A removal since the last act is taken back first. */
function undoRemoval(branches: Branches): boolean {
  const last = branches.removed.at(-1);
  if (last === undefined) return false;
  branches.removed = branches.removed.slice(0, -1);
  branches.list = sortById([...branches.list, ...last.subtree]);
  if (last.subtree.some(({ id }) => id === last.shown)) branches.shown = last.shown;
  branches.undone = [...last.undone, { kind: 'removal', branch: last.branch }];
  return true;
}

/** The act made its branch: back to where that parted from its parent. */
function depart(branches: Branches, branch: Branch, undone: UndoneCommand): UndoneCommand {
  if (!isWanted(branches, branch, undone.after, branch.fork))
    branches.list = branches.list.filter(({ id }) => id !== branch.id);
  dropCaches(branch.history);
  branches.shown = branch.parent;
  seek(shownBranch(branches).history, branch.fork);
  return undone;
}

/** The branch keeps its number and goes on without the act; the line that has it becomes a branch of its own. */
function exchange(
  branches: Branches,
  branch: Branch,
  entry: Omit<UndoneCommand, 'undoneBranch' | 'continuedAs' | 'replaced'>,
  id: EventId,
): UndoneCommand | null {
  const before = momentBeforeCommand(branch.history, id);
  const known = branches.list.find(
    ({ parent, firstCommand, fork }) => parent === branch.id && firstCommand === null && fork.events === id,
  );
  const isListed = isWanted(branches, branch, entry.after, before);
  if (isListed && known === undefined && isFull(branches)) return null;
  const history = known?.history ?? forkWithoutCommand(branch.history, id);
  const undoneBranch: Branch = {
    id: isListed ? branches.nextId++ : NO_BRANCH,
    name: '',
    parent: branch.id,
    fork: before,
    firstCommand: entry.command,
    history: branch.history,
  };
  if (isListed) adopt(branches, branch.id, undoneBranch.id, before);
  if (known !== undefined) dissolve(branches, known.id, branch.id);
  replace(branches, { ...branch, history });
  dropCaches(undoneBranch.history);
  if (isListed) list(branches, undoneBranch);
  branches.shown = branch.id;
  seek(history, before);
  return { ...entry, undoneBranch, continuedAs: branch.id, replaced: known ?? null };
}

/** The inverse: the branch has its act again. What has become of it without the act stays as a branch of its own. */
function exchangeBack(branches: Branches, { undoneBranch, continuedAs, replaced }: UndoneCommand): void {
  const branch = branchById(branches, continuedAs)!;
  const { history } = branch;
  if (isWanted(branches, branch, undoneBranch.fork)) {
    const { id, name } = replaced ?? { id: branches.nextId++, name: '' };
    adopt(branches, branch.id, id, undoneBranch.fork);
    list(branches, { ...undoneBranch, id, name, parent: branch.id, firstCommand: null, history });
  }
  if (undoneBranch.id !== NO_BRANCH) dissolve(branches, undoneBranch.id, branch.id);
  replace(branches, { ...branch, history: undoneBranch.history });
  dropCaches(history);
}

const isFull = ({ list }: Branches): boolean => list.length >= MAX_BRANCHES;

function hasRoomToRedo(branches: Branches, { undoneBranch, continuedAs }: UndoneCommand): boolean {
  if (!isFull(branches) || branchById(branches, undoneBranch.id) !== undefined) return true;
  return continuedAs !== NO_BRANCH && !isWanted(branches, branchById(branches, continuedAs)!, undoneBranch.fork);
}

/** Gives a branch's children that part from it after `moment` to another. */
function adopt(branches: Branches, from: BranchId, to: BranchId, moment: Moment): void {
  branches.list = branches.list.map((branch) =>
    branch.parent === from && branch.id !== to && isBefore(moment, branch.fork) ? { ...branch, parent: to } : branch,
  );
}

/** The line of branch `id` goes on as that of `into`, and what came from it comes from there. */
function dissolve(branches: Branches, id: BranchId, into: BranchId): void {
  branches.list = branches.list
    .filter((branch) => branch.id !== id)
    .map((branch) => (branch.parent === id ? { ...branch, parent: into } : branch));
}

function replace(branches: Branches, branch: Branch): void {
  branches.list = branches.list.map((other) => (other.id === branch.id ? branch : other));
}

function list(branches: Branches, branch: Branch): void {
  if (branchById(branches, branch.id) === undefined) branches.list = sortById([...branches.list, branch]);
}

/** The branch in whose own part of the line the event lies. */
function branchOfEvent(branches: Branches, branch: Branch, id: EventId): Branch {
  const parent = branchById(branches, branch.parent);
  return parent !== undefined && id < branch.fork.events ? branchOfEvent(branches, parent, id) : branch;
}

/** Under the manual clock time passes for the sake of an act alone, so it is taken back with it. */
function momentBeforeCommand(history: History, id: EventId): Moment {
  const { manual, now } = worldAt(history, { events: id, now: 0 });
  return { events: id, now: manual ? now : eventById(history, id)!.at };
}

/** All that is the same without the act, and under the manual clock the time that it took, where others may fork. */
function forkWithoutCommand(history: History, id: EventId): History {
  return forkHistory(history, { events: id, now: eventById(history, id)!.at });
}

/** With the messages that a cut stopped. */
function momentAfterCommand(history: History, id: EventId): Moment {
  const { at } = eventById(history, id)!;
  let events = id + 1;
  for (const event of eventsFrom(history, id + 1)) {
    if (event.at !== at || event.cause !== id || event.lost !== 'cut') break;
    events++;
  }
  return { events, now: at };
}

/**
 * Whether anything is known of the branch beyond `moment`, an event that was taken or a command of the run, or others
 * part from it after `before`.
 */
function isWanted({ list }: Branches, { id, history }: Branch, moment: Moment, before = moment): boolean {
  const { end } = history;
  const happened = end.events > moment.events || end.nextCommand < end.run.commands.length;
  return happened || list.some(({ parent, fork }) => parent === id && isBefore(before, fork));
}
