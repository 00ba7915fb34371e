/**
 * Reads the logs of hashicorp/raft, as in Consul, Nomad and Vault. Most lines don't name their server, so a line is first
 * assigned to a source, then to a life of a process, then to a server, and finally to a cluster.
 */
import { addToGroup, getOrCreate } from '../../../linearizability/collections.ts';
import type { FormatReader, InputNote, ObservedRun, ServerKey } from '../../observation.ts';
import { createInterner } from '../interner.ts';
import { divideIntoGenerations } from './generations.ts';
import { createDirectory, findOwnAddress, identifyWriters, isOwnPeer } from './identities.ts';
import { parseLine } from './line-parser.ts';
import { findLives, type Life } from './lives.ts';
import { buildRun } from './observations.ts';
import { groupRelatedLives, separateFolders } from './related-lives.ts';
import type { Source, Statement } from './statements.ts';

/** Other programs can print the remaining messages too, so a source counts only if it has one of these. */
const DISTINCTIVE: readonly Statement['type'][] = [
  'start',
  'follower',
  'candidate',
  'leader',
  'electionWon',
  'vote',
  'voteRejected',
  'preVoteWon',
  'conflict',
  'leaderElected',
  'quorumLost',
  'contactLost',
];

function readCluster(
  lives: readonly Life[],
  fileNames: readonly string[],
  usesPreVote: boolean,
  notes: Map<Source, InputNote>,
): ObservedRun[] {
  const directory = createDirectory(lives);
  const writers = identifyWriters(lives, directory, fileNames);
  const livesByServer = new Map<ServerKey, Life[]>();
  let knowsAllWriters = true;
  function note({ source, events }: Life, text: string): void {
    if (!notes.has(source)) notes.set(source, { file: source.file, line: events[0]!.line, text, count: 1 });
  }
  for (const life of lives) {
    const { key, isIdentified } = writers.get(life)!;
    if (isOwnPeer(life, key, directory)) {
      note(
        life,
        'Several servers seem to have written these lines, which don’t name their server. Use one file for each server.',
      );
      continue;
    }
    if (life.isPartial)
      note(
        life,
        'Several servers wrote to this log without a prefix, so only the lines that name their server were read.',
      );
    if (!isIdentified)
      note(
        life,
        `These lines don’t name their server, so it is called ${key}. Other servers may call it by another name.`,
      );
    knowsAllWriters &&= isIdentified;
    addToGroup(livesByServer, key, life);
  }
  if (livesByServer.size === 0) return [];
  return divideIntoGenerations(livesByServer).map((spans) =>
    buildRun(spans, { directory, usesPreVote, knowsAllWriters }),
  );
}

export function createHashicorpReader(fileNames: readonly string[]): FormatReader {
  const intern = createInterner();
  const sources = new Map<string, Source>();
  const distinctiveSources = new Set<Source>();
  let usesPreVote = false;
  return {
    readLine(text, file, line) {
      const parsed = parseLine(text, intern);
      if (parsed === null) return false;
      const { statement } = parsed;
      const origin = intern(parsed.origin);
      const source = getOrCreate(sources, `${file} ${origin}`, () => ({ file, origin, entries: [] }));
      source.entries.push({ file, line, time: parsed.time, statement });
      usesPreVote ||=
        statement.type === 'usesPreVote' ||
        statement.type === 'preVoteWon' ||
        (statement.type === 'voteRejected' && statement.isPreVote);
      if (DISTINCTIVE.includes(statement.type)) distinctiveSources.add(source);
      return distinctiveSources.has(source);
    },
    finish() {
      const lives = [...distinctiveSources].flatMap(findLives);
      for (const life of lives) life.address = findOwnAddress(life);
      const notes = new Map<Source, InputNote>();
      const runs = groupRelatedLives(lives, fileNames)
        .flatMap((related) => separateFolders(related, fileNames))
        .flatMap((cluster) => readCluster(cluster, fileNames, usesPreVote, notes))
        .filter(({ observations }) => observations.length > 0);
      return { runs, notes: [...notes.values()] };
    },
  };
}
