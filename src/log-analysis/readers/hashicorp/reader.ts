/**
 * Reads the logs of hashicorp/raft, as in Consul, Nomad and Vault. Most lines don't name their server, so a line is
 * first assigned to a source (a file and a line prefix), then to an incarnation (one process from start to end), then
 * to a server, and finally to a cluster.
 */
import { addToGroup, getOrCreate } from '../../../linearizability/collections.ts';
import type { FormatReader, InputNote, LogLine, ObservedRun, ServerKey } from '../../observation.ts';
import { createInterner } from '../interner.ts';
import { PastedSections } from '../pasted-sections.ts';
import { explainSourceName } from '../source-names.ts';
import { divideIntoGenerations } from './generations.ts';
import { createDirectory, findOwnAddress, identifyWriters, isOwnPeer, removeDuplicatePeerNames } from './identities.ts';
import { parseLine } from './line-parser.ts';
import { findIncarnations, type Incarnation, removeMisplacedLines } from './incarnations.ts';
import { buildRun } from './observations.ts';
import { groupRelatedIncarnations, separateFolders } from './related-servers.ts';
import type { Source, ParsedLine } from './statements.ts';

/** Other programs can print the remaining messages too, so a source counts only if it has one of these. */
const DISTINCTIVE: readonly ParsedLine['type'][] = [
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
  'timeout',
  'newerTerm',
  'leadership',
  'cannotCampaign',
  'removed',
  'replicating',
  'logMismatch',
  'bootstrapConflict',
  'unknownToPeer',
];

function readCluster(
  incarnations: readonly Incarnation[],
  fileNames: readonly string[],
  usesPreVote: boolean,
  notes: Map<Source, InputNote>,
): ObservedRun[] {
  const directory = createDirectory(incarnations);
  const writers = identifyWriters(incarnations, directory, fileNames);
  const incarnationsByServer = new Map<ServerKey, Incarnation[]>();
  const unidentifiedWriters = new Set<ServerKey>();
  function note({ source, events }: Incarnation, text: string): void {
    if (!notes.has(source)) notes.set(source, { file: source.file, line: events[0]!.line, text, count: 1 });
  }
  for (const incarnation of incarnations) {
    const { key, isIdentified } = writers.get(incarnation)!;
    if (isOwnPeer(incarnation, key, directory)) {
      note(
        incarnation,
        'Several servers seem to have written these lines, which don’t name their server. Use one file for each server.',
      );
      continue;
    }
    if (incarnation.isFromMixedLog)
      note(
        incarnation,
        'Several servers wrote to this log without a prefix, so only the lines that name their server were read.',
      );
    if (!isIdentified) note(incarnation, explainSourceName(key));
    removeDuplicatePeerNames(incarnation, directory);
    if (!isIdentified) unidentifiedWriters.add(key);
    addToGroup(incarnationsByServer, key, incarnation);
  }
  if (incarnationsByServer.size === 0) return [];
  return divideIntoGenerations(incarnationsByServer).map((lifetimes) =>
    buildRun(lifetimes, { directory, usesPreVote, unidentifiedWriters, hasOneLog: incarnationsByServer.size === 1 }),
  );
}

export function createHashicorpReader(fileNames: readonly string[]): FormatReader {
  const intern = createInterner();
  const sources = new Map<string, Source>();
  const distinctiveSources = new Set<Source>();
  const sections = new PastedSections();
  let usesPreVote = false;
  let latest: { readonly source: Source; readonly stream: string } | undefined;

  /** Consecutive lines usually have the same source, and building the key is slow. */
  function sourceOf(logLine: LogLine): Source {
    const { file, stream } = logLine;
    const origin = sections.sourceOf(logLine);
    if (latest?.source.file !== file || latest.source.origin !== origin || latest.stream !== stream) {
      const key = `${file} ${origin} ${stream}`;
      latest = { source: getOrCreate(sources, key, () => ({ file, origin: intern(origin), entries: [] })), stream };
    }
    return latest.source;
  }

  return {
    readLine(logLine) {
      const statement = parseLine(logLine.text, intern);
      if (statement === null) {
        sections.addOtherLine(logLine);
        return false;
      }
      const { file, line, time } = logLine;
      const source = sourceOf(logLine);
      source.entries.push({ file, line, time, statement });
      usesPreVote ||=
        statement.type === 'usesPreVote' ||
        statement.type === 'preVoteWon' ||
        (statement.type === 'voteRejected' && statement.isPreVote);
      if (DISTINCTIVE.includes(statement.type) || (statement.type === 'transfer' && statement.stage === 'start'))
        distinctiveSources.add(source);
      return distinctiveSources.has(source);
    },
    finish() {
      const incarnations = [...distinctiveSources].flatMap(findIncarnations);
      for (const incarnation of incarnations) incarnation.address = findOwnAddress(incarnation);
      const misplaced = incarnations.flatMap(removeMisplacedLines);
      const notes = new Map<Source, InputNote>();
      const runs = groupRelatedIncarnations(incarnations, fileNames)
        .flatMap((related) => separateFolders(related, fileNames))
        .flatMap((cluster) => readCluster(cluster, fileNames, usesPreVote, notes))
        .filter(({ observations }) => observations.length > 0);
      const text =
        'Only a leader prints this line, but its server was not leader, so the line was skipped. It may be another server’s.';
      const skipped = misplaced.slice(0, 1).map(({ file, line }) => ({ file, line, text, count: misplaced.length }));
      return { runs, notes: [...notes.values(), ...skipped] };
    },
  };
}
