/** What the page has been told on this channel, so that a frame can leave out what has not changed. */
import type { MutantId } from '../../../raft/mutants/index.ts';
import type { ClientVerdict } from '../../../history/client-verdict.ts';
import type { BranchInfo } from '../../../history/index.ts';
import type { RunCommand, SimNode, World } from '../../../sim/index.ts';
import { displayedConfiguration } from './membership-state.ts';
import { serverDependencies } from './server-state.ts';

export interface SentState {
  /** Grows with every frame, so that what carries it differs from everything before. */
  revision: number;
  /** The next frame tells the whole state. */
  keyframe: boolean;
  /** What each server's state was made from, by id; likewise below. */
  readonly servers: (readonly unknown[])[];
  inspected: number;
  networkParts: readonly unknown[];
  membersParts: readonly unknown[];
  logParts: readonly unknown[];
  operations: readonly unknown[];
  commands: readonly RunCommand[];
  branches: readonly BranchInfo[] | null;
  unsafe: readonly MutantId[] | null;
  verdict: ClientVerdict | null;
  /** How many; -1 when not even that there are none. */
  violations: number;
  /** Events taken. */
  events: number;
}

export function createSentState(): SentState {
  return {
    revision: 0,
    keyframe: true,
    servers: [],
    inspected: 0,
    networkParts: [],
    membersParts: [],
    logParts: [],
    operations: [null],
    commands: [],
    branches: null,
    unsafe: null,
    verdict: null,
    violations: -1,
    events: 0,
  };
}

/**
 * The state is told anew; the run's commands and branches, which may be many, are told as they change, and so are the
 * rules that are off.
 */
export function resetSentState({ revision, commands, branches, unsafe }: SentState): SentState {
  return { ...createSentState(), revision, commands, branches, unsafe };
}

/** The nodes that look different from what was told, which are then told. */
export function takeChangedNodes(sent: SentState, world: World): SimNode[] {
  const members = displayedConfiguration(world);
  return world.nodes.filter((node) => {
    const parts = serverDependencies(node, world.options, members);
    const before = sent.servers[node.id];
    if (before !== undefined && sameList(before, parts)) return false;
    sent.servers[node.id] = parts;
    return true;
  });
}

export const sameList = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((item, i) => item === b[i]);
