/** Works out which server wrote each life, and which server an id or an address refers to. */
import { getOrCreate } from '../../../linearizability/collections.ts';
import type { ServerKey } from '../../observation.ts';
import type { Life } from './lives.ts';
import type { ServerReference } from './statements.ts';

export const isUuid = (id: string): boolean => id.length === 36 && /^[\da-f]{8}-[\da-f-]{27}$/.test(id);

/** A server's key is its name, or else an id that a person chose, or else its address, or else its id. */
export interface Directory {
  /** Addresses can move to other servers, so what the life itself says takes precedence. */
  resolve(life: Life, reference: ServerReference): ServerKey;
}

export function createDirectory(lives: readonly Life[]): Directory {
  const addressById = new Map<string, string>();
  const idByAddress = new Map<string, string>();
  const names = new Map<ServerReference, string>();
  for (const life of lives) {
    for (const [address, { name }] of life.addedServers) names.set(address, name);
    const own: [string, string][] =
      life.id !== null && life.address !== null && life.id !== life.address ? [[life.id, life.address]] : [];
    for (const [id, address] of [...life.addressById, ...own]) {
      addressById.set(id, address);
      idByAddress.set(address, id);
    }
  }
  for (const { id, address, name } of lives) {
    if (name !== null && id !== null) names.set(id, name);
    if (name !== null && address !== null) names.set(address, name);
  }
  return {
    resolve(life, reference) {
      const address = life.addressById.get(reference) ?? addressById.get(reference) ?? reference;
      const name = life.addedServers.get(address)?.name ?? names.get(reference) ?? names.get(address);
      if (name !== undefined) return name;
      const id = addressById.has(reference) ? reference : (idByAddress.get(address) ?? reference);
      return isUuid(id) ? address : id;
    },
  };
}

/** JSON lines don't have the writer's address, but a starting server announces itself before any other. */
export function findOwnAddress({ address, boot, addedServers, firstGossipName, isPartial }: Life): string | null {
  if (address !== null || boot === null || isPartial) return address;
  const [first] = addedServers;
  return first && `${firstGossipName}.`.startsWith(`${first[1].name}.`) ? first[0] : null;
}

export interface SourceName {
  readonly folder: string;
  /** The prefix or the file's name, without what log rotation adds. */
  readonly stem: string;
}

export function nameSource({ source }: Life, fileNames: readonly string[]): SourceName {
  const path = fileNames[source.file] ?? '';
  const folder = path.slice(0, Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
  const name = source.origin === '' ? path.slice(folder.length) : source.origin.replace(/\[\d+\]/, '');
  return { folder, stem: name.replace(/(?:-\d{10,19})?\.(?:log|txt|jsonl?|out)\b.*/, '') || 'server' };
}

export interface Writer {
  readonly key: ServerKey;
  /** False if the key is only the name of the source, so that other lines may refer to the same server by another key. */
  readonly isIdentified: boolean;
}

const campaignTimesOf = ({ events }: Life): number[] =>
  events.flatMap(({ statement: { type }, time }) =>
    (type === 'candidate' || type === 'electionWon') && time !== null && time % 1000 !== 0 ? [time] : [],
  );

/** A life that doesn't identify itself belongs to the server that wrote the rest of the same log. */
export function identifyWriters(
  lives: readonly Life[],
  directory: Directory,
  fileNames: readonly string[],
): Map<Life, Writer> {
  const writers = new Map<Life, Writer>();
  const keysByPath = new Map<string, Set<ServerKey>>();
  const foldersByStem = new Map<string, Set<string>>();
  const knownKeys = new Set<ServerKey>();
  for (const life of lives) {
    const { folder, stem } = nameSource(life, fileNames);
    getOrCreate(foldersByStem, stem, () => new Set<string>()).add(folder);
    for (const reference of [...life.peers, ...life.addedServers.keys()])
      knownKeys.add(directory.resolve(life, reference));
    const reference = life.address ?? life.id;
    const key = life.name ?? (reference === null ? null : directory.resolve(life, reference));
    if (key === null) continue;
    writers.set(life, { key, isIdentified: true });
    getOrCreate(keysByPath, folder + stem, () => new Set<ServerKey>()).add(key);
  }
  if (writers.size === lives.length) return writers;

  // An excerpt that was given together with its original has campaigns at exactly the same times.
  const writersByCampaign = new Map<number, Writer>();
  function addCampaigns(writer: Writer, life: Life): void {
    for (const time of campaignTimesOf(life)) writersByCampaign.set(time, writer);
  }
  writers.forEach(addCampaigns);
  lives.forEach((life, index) => {
    if (writers.has(life)) return;
    const { folder, stem } = nameSource(life, fileNames);
    const keys = [...(keysByPath.get(folder + stem) ?? [])];
    const previous = lives[index - 1];
    const copied = campaignTimesOf(life)
      .map((time) => writersByCampaign.get(time))
      .find(Boolean);
    if (previous?.source === life.source && !life.followsGap) writers.set(life, writers.get(previous)!);
    else if (copied) writers.set(life, copied);
    else if (keys.length === 1) writers.set(life, { key: keys[0]!, isIdentified: true });
    else {
      const name = foldersByStem.get(stem)!.size > 1 ? folder + stem : stem;
      const key = previous?.source === life.source ? `${name} from line ${life.events[0]!.line}` : name;
      writers.set(life, { key, isIdentified: knownKeys.has(key) });
    }
    addCampaigns(writers.get(life)!, life);
  });
  return writers;
}

/** Whether lines without the writer's address mention the supposed writer as another server, so that it didn't write them all. */
export const isOwnPeer = (life: Life, key: ServerKey, directory: Directory): boolean =>
  [...life.peers].some((peer) => directory.resolve(life, peer) === key) &&
  !life.events.some(({ statement }) => 'address' in statement && statement.address !== null);
