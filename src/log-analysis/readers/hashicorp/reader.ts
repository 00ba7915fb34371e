/**
 * Reads the logs of hashicorp/raft, as in Consul, Nomad and Vault. Most lines don't name their server, so a line is first
 * assigned to a source, then to a life of a process, then to a server, and finally to a cluster.
 */
import { addToGroup, getOrCreate } from '../../../linearizability/collections.ts';
import { findTimestamp } from '../../input/timestamps.ts';
import type { FormatReader, InputNote, ObservedRun, ServerKey } from '../../observation.ts';
import { createInterner } from '../interner.ts';
import { divideIntoGenerations } from './generations.ts';
import { createDirectory, findOwnAddress, identifyWriters } from './identities.ts';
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

const MAX_PREFIX_LENGTH = 300;
const LEVEL_AND_LOGGER = /\[[A-Z]{3,5}\].*|(?:(?<=\s|^)[\w.-]+: +){1,2}$/;
const TIMES_AND_NUMBERS =
  /(?:\d{4}[-/]\d\d[-/]\d\d[T ]|(?:[A-Z][a-z]{2} +){1,2}\d\d? )?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?|^[\s[]*[\d.]+[\]\s:-]|(?<=[a-z]):\d+:/g;

/** Returns the part of a prefix that stays the same for one process, such as a container's name or a host and a pid. */
function toSourcePrefix(prefix: string): string {
  if (prefix.length > MAX_PREFIX_LENGTH || prefix.includes('"')) return '';
  return prefix
    .replace(LEVEL_AND_LOGGER, '')
    .replace(TIMES_AND_NUMBERS, '')
    .replace(/[\s|:]+/g, ' ')
    .trim();
}

const noteAbout = ({ events }: Life, text: string): InputNote => ({
  file: events[0]!.file,
  line: events[0]!.line,
  text,
  count: 1,
});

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
  function note(life: Life, text: string): void {
    if (!notes.has(life.source)) notes.set(life.source, noteAbout(life, text));
  }
  for (const life of lives) {
    const { key, isIdentified } = writers.get(life)!;
    if (life.isPartial)
      note(
        life,
        'Several servers wrote to this log without a prefix, so only the lines that name their server were read.',
      );
    if (
      life.address !== null &&
      life.peers.has(life.address) &&
      !life.isPartial &&
      !life.events.some(({ statement }) => 'address' in statement && statement.address !== null)
    ) {
      note(
        life,
        'Several servers seem to have written these lines, which don’t name their server. Give each server’s log as its own file.',
      );
      continue;
    }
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
      const prefix = intern(toSourcePrefix(parsed.prefix));
      const source = getOrCreate(sources, `${file} ${prefix}`, () => ({ file, prefix, entries: [] }));
      source.entries.push({ file, line, time: findTimestamp(parsed.timestamp), statement });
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
