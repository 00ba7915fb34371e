/** Tells unrelated clusters apart, by the addresses and ids that their servers mention. */
import { addToGroup, getOrCreate } from '../../../linearizability/collections.ts';
import { nameSource } from './identities.ts';
import type { Life } from './lives.ts';

/** Fragments that are further apart than this many milliseconds are not assumed to be from one cluster. */
const MAX_FRAGMENT_GAP = 3_600_000;

function referencesOf(life: Life, fileNames: readonly string[]): string[] {
  const { id, address, peers, addressById, addedServers, isPartial } = life;
  const added = [...addedServers];
  // Nomad also announces the servers of other regions, which are other clusters.
  const isOneRegion = added.every(([, { region }]) => region === added[0]![1].region);
  const { folder, stem } = nameSource(life, fileNames);
  return [
    ...[id, address].filter((reference) => reference !== null),
    ...peers,
    ...[...addressById].flat(),
    ...(isOneRegion ? addedServers.keys() : []),
    // A life that names no server, not even itself, belongs to the rest of its log.
    ...(isPartial ? [] : [`${folder} ${stem} ${address ?? ''}`]),
  ];
}

function connect(lives: readonly Life[], fileNames: readonly string[]): Life[][] {
  const parents = lives.map((_, index) => index);
  function rootOf(index: number): number {
    let root = index;
    while (parents[root] !== root) root = parents[root] = parents[parents[root]!]!;
    return root;
  }
  const firstMention = new Map<string, number>();
  lives.forEach((life, index) => {
    for (const reference of referencesOf(life, fileNames)) {
      parents[rootOf(index)] = rootOf(getOrCreate(firstMention, reference, () => index));
    }
    if (life.address === null && !life.followsGap && lives[index - 1]?.source === life.source)
      parents[rootOf(index)] = rootOf(index - 1);
  });
  const groups = new Map<number, Life[]>();
  lives.forEach((life, index) => addToGroup(groups, rootOf(index), life));
  return [...groups.values()];
}

const hasWin = (lives: readonly Life[], isAlone: boolean): boolean =>
  lives.some(({ events }) =>
    events.some(({ statement }) => statement.type === 'electionWon' && statement.isAlone === isAlone),
  );

/** Whether the lives show who else is in their cluster, or that nobody else is. */
const showsMembers = (lives: readonly Life[]): boolean =>
  lives.some(({ peers, addressById, addedServers }) => peers.size + addressById.size > 0 || addedServers.size > 1) ||
  (hasWin(lives, true) && !hasWin(lives, false));

const startOf = (lives: readonly Life[]): number => lives.reduce((time, { start }) => Math.min(time, start), Infinity);
const endOf = (lives: readonly Life[]): number => lives.reduce((time, { end }) => Math.max(time, end), -Infinity);

/** Each group keeps the order of `lives`, or of its parts. A rebuilt cluster stays in one group with its predecessor. */
export function groupRelatedLives(lives: readonly Life[], fileNames: readonly string[]): Life[][] {
  const groups = connect(lives, fileNames);
  const clusters = groups.filter(showsMembers);
  const fragments = groups.filter((group) => !showsMembers(group));
  // Excerpts that mention no other server were presumably given together because they belong together.
  const main = clusters.length === 1 ? clusters[0]! : fragments.shift();
  if (main === undefined) return clusters;
  if (clusters.length !== 1) clusters.push(main);
  const [start, end] = [startOf(main), endOf(main)];
  for (const fragment of fragments) {
    if (startOf(fragment) > end + MAX_FRAGMENT_GAP || endOf(fragment) < start - MAX_FRAGMENT_GAP)
      clusters.push(fragment);
    else for (const life of fragment) main.push(life);
  }
  return clusters;
}

/** Separates clusters that ran at the same time with the same addresses, such as in two Kubernetes namespaces. */
export function separateFolders(lives: Life[], fileNames: readonly string[]): Life[][] {
  const byFolder = new Map<string, Life[]>();
  const foldersByAddress = new Map<string, Set<string>>();
  for (const life of lives) {
    const { folder } = nameSource(life, fileNames);
    addToGroup(byFolder, folder, life);
    if (life.address !== null) getOrCreate(foldersByAddress, life.address, () => new Set<string>()).add(folder);
  }
  // If folders only hold one server each, or one period each, no two of them have the same server at the same time.
  const overlaps = (address: string): boolean =>
    lives
      .filter((life) => life.address === address)
      .sort((a, b) => a.start - b.start)
      .some((life, index, all) => index > 0 && life.start < all[index - 1]!.end);
  const hasTwins = [...foldersByAddress].some(([address, folders]) => folders.size > 1 && overlaps(address));
  return hasTwins ? [...byFolder.values()] : [lives];
}
