/** Membership changes (§6, diss. §4): configuration entries, catching up, and servers that are not voters. */
import { changeIndexOf, configurationAt, latestConfiguration } from '../../../raft/core/configuration.ts';
import {
  configurationEntryUpTo,
  entryAt,
  type Log,
  sameConfiguration,
  sameEntry,
  termAt,
} from '../../../raft/core/log.ts';
import type { Facts, Fired } from '../../../raft/core/reports.ts';
import { rules } from '../../../raft/core/rules.ts';
import { extrasIn } from '../../../raft/core/state.ts';
import type { Configuration, Index, Server, ServerId, Term } from '../../../raft/core/types.ts';
import { type ConfigurationStep, configurationStepOf } from '../../../raft/membership/changes.ts';
import { advancesCommit } from '../../../raft/replication/commitment.ts';
import { memberStatusIn } from '../../../sim/analysis/configuration.ts';
import { configurationUsedFor } from '../../../sim/analysis/quorum-decisions.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { type EventScene, type FactReader, leaderRoleIn, reportOf } from '../core/scene.ts';
import type { Happening } from '../happening.ts';

/** `after` must be the server's state before any log compaction in this event. */
export function membershipHappenings(event: SimEvent, before: Server, after: Server): Happening[] {
  return [
    ...event.fired.flatMap((report) => describeReport(event, report, before, after)),
    ...learnedConfiguration(event, before, after),
  ];
}

function describeReport(event: SimEvent, report: Fired, before: Server, after: Server): Happening[] {
  const { rule, verdict, facts } = report;
  // `upTo` is the last entry of a catch-up round, and `givenUp` is 1 if the leader aborted the change.
  const { index = 0, round = 0, upTo = 0, givenUp } = facts;
  const step = configurationStepOf(report);
  if (step !== undefined) {
    const payload = entryAt(after.persistent.log, index)?.payload;
    if (payload?.kind !== 'configuration') return [];
    return [{ what: 'appendsConfiguration', index, configuration: payload.configuration, step }];
  }
  switch (rule) {
    case 'MC-4':
    case 'MC-5':
      return [{ what: 'waitsToChange', rule, index }];
    case 'MC-7': {
      if (givenUp === 1) {
        return [
          { what: 'abortsChange', servers: failedServers(event, before), round, silent: event.envelope === null },
        ];
      }
      const servers = newServersOf(before) ?? newServersOf(after) ?? [];
      return [{ what: verdict === 'acted' ? 'endsRounds' : 'beginsRound', servers, round, upTo }];
    }
    case 'MC-9':
      return [{ what: 'stepsDownAfterRemoval', index }];
    case 'LN-1':
      return [{ what: 'doesNotCampaign', because: nonVoterReason(event) }];
    default:
      return [];
  }
}

function newServersOf(server: Server): readonly ServerId[] | undefined {
  const leader = leaderRoleIn(server);
  return leader === null ? undefined : extrasIn(leader).catchUp?.servers;
}

/** The new servers that caused an abort: those that stalled, or the one whose late response ended the last round. */
function failedServers({ envelope }: SimEvent, before: Server): readonly ServerId[] {
  return envelope === null ? extrasIn(leaderRoleIn(before)!).catchUp!.lagging : [envelope.from];
}

function nonVoterReason(event: SimEvent): 'learner' | 'removed' | 'newcomer' {
  const configuration = configurationUsedFor(event);
  // A new server has no configuration yet.
  if (configuration.voters.length === 0) return 'newcomer';
  return memberStatusIn(configuration, event.server) === 'learner' ? 'learner' : 'removed';
}

/**
 * Describes a change to the latest configuration in a follower's log. A leader's own change is `appendsConfiguration`
 * instead.
 */
function learnedConfiguration({ options }: SimEvent, before: Server, after: Server): Happening[] {
  const [logBefore, logAfter] = [before.persistent.log, after.persistent.log];
  if (logBefore === logAfter || after.volatile.role.name === 'leader') return [];
  const configuration = latestConfiguration(logAfter, options);
  if (sameConfiguration(latestConfiguration(logBefore, options), configuration)) return [];
  const index = changeIndexOf(logAfter);
  const [entryBefore, entryAfter] = [entryAt(logBefore, index), entryAt(logAfter, index)];
  const isReverted =
    index === 0 || (entryBefore !== undefined && entryAfter !== undefined && sameEntry(entryBefore, entryAfter));
  return [{ what: 'learnsConfiguration', index: isReverted ? 0 : index, configuration }];
}

export const MEMBERSHIP_READERS: RuleReaders = {
  // A 'single' step changes the voters directly, and a 'both' step appends the joint configuration C_old,new.
  'MC-1': {
    broken: onConfigurationChange(
      ({ index, was, is }) => (rules.needsBoth(was.voters, is.voters) ? { index } : undefined),
      'single',
    ),
  },
  'MC-4': {
    broken: onConfigurationChange(({ previous, committed }) =>
      rules.mayChangeAfter(previous, committed) ? undefined : { index: previous, commitIndex: committed },
    ),
    reportedAs: 'JC-2',
  },
  'MC-5': {
    broken: onConfigurationChange(
      ({ committedTerm }, { after }) => {
        const { currentTerm } = after.persistent;
        return rules.mayChangeIn(currentTerm, committedTerm) ? undefined : { currentTerm };
      },
      'single',
      'both',
    ),
  },
  'MC-7': {
    refused: ({ envelope }, { givenUp }) => (givenUp === 1 && envelope === null ? { silent: 1 } : undefined),
    broken: onConfigurationChange(
      ({ was, is }, scene) => {
        const [newServer] = is.voters.filter((server) => server !== scene.before.id && !was.voters.includes(server));
        const leader = leaderRoleIn(scene.before);
        // `isLevel` means that the new servers have caught up with the leader's log.
        const isCaughtUp =
          (leader && extrasIn(leader).catchUp?.isLevel) === true || reportOf(scene, 'MC-7') !== undefined;
        return newServer === undefined || isCaughtUp ? undefined : { server: newServer };
      },
      'single',
      'both',
    ),
  },
  'MC-8': {
    broken: (scene) => {
      const report = reportOf(scene, 'MC-9');
      if (report === undefined) return undefined;
      const { index = 0 } = report.facts;
      return rules.leadsOnRemoved(index, committedBy(scene, report)) ? { index } : undefined;
    },
    reportedAs: 'MC-9',
  },
};

interface ConfigurationChange {
  /** The index of the new configuration entry, and of the previous one. */
  readonly index: Index;
  readonly previous: Index;
  readonly was: Configuration;
  readonly is: Configuration;
  /** The leader's commitIndex when it appended the entry, and the term of the entry at that index. */
  readonly committed: Index;
  readonly committedTerm: Term;
}

/** Reads a configuration entry that a leader has just appended in one of these steps, or in any step if none is given. */
function onConfigurationChange(
  read: (change: ConfigurationChange, scene: EventScene) => Facts | undefined,
  ...steps: readonly ConfigurationStep[]
): FactReader {
  return (scene) => {
    for (const report of scene.fired) {
      const { index } = report.facts;
      const step = configurationStepOf(report);
      if (step === undefined || index === undefined || (steps.length > 0 && !steps.includes(step))) continue;
      const log = logAt(scene, index);
      const payload = entryAt(log, index)?.payload;
      if (payload?.kind !== 'configuration') continue;
      const commitIndex = committedBy(scene, report);
      const change = {
        index,
        previous: (configurationEntryUpTo(log, index - 1) ?? log.base).index,
        was: configurationAt(log, index - 1, scene.options),
        is: payload.configuration,
        committed: commitIndex,
        committedTerm: termAt(log, commitIndex),
      };
      const facts = read(change, scene);
      if (facts !== undefined) return facts;
    }
    return undefined;
  };
}

/** Returns a log that still contains the entry and its predecessors, which the same event may have compacted. */
const logAt = ({ uncompacted, after }: EventScene, index: Index): Log =>
  (uncompacted !== null && entryAt(uncompacted.persistent.log, index) !== undefined ? uncompacted : after).persistent
    .log;

/** Returns commitIndex at the time of the report, ignoring what the same event committed later. */
function committedBy({ fired, before }: EventScene, report: Fired): Index {
  const earlierCommits = fired.slice(0, fired.indexOf(report)).filter(advancesCommit);
  return earlierCommits.at(-1)?.facts['to'] ?? before.volatile.commitIndex;
}
