/** What an event did about who the members are (§6, diss. §4). */
import { changeIndexOf, latestConfiguration } from '../../../raft/core/configuration.ts';
import type { Fired } from '../../../raft/core/reports.ts';
import { entryAt, sameEntry, sameConfiguration } from '../../../raft/core/log.ts';
import { extrasIn } from '../../../raft/core/state.ts';
import { NOBODY, type Server, type ServerId } from '../../../raft/core/types.ts';
import type { Happening } from '../happening.ts';
import { configurationUsedFor } from '../../../sim/analysis/quorum-decisions.ts';
import { memberStatusIn } from '../../../sim/analysis/configuration.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { leaderRoleIn } from '../core/scene.ts';

/** `after`: the server before a snapshot took entries away. */
export function membersHappenings(event: SimEvent, before: Server, after: Server): Happening[] {
  return [...event.fired.flatMap((fired) => ofReport(event, fired, before, after)), ...learnt(event, before, after)];
}

function ofReport(event: SimEvent, { rule, verdict, facts }: Fired, before: Server, after: Server): Happening[] {
  const { index = 0, round = 0, upTo = 0, givenUp } = facts;
  switch (rule) {
    case 'MC-1':
    case 'JC-1':
    case 'JC-2': {
      const payload = entryAt(after.persistent.log, index)?.payload;
      if (payload?.kind !== 'configuration') return [];
      const step = ({ 'MC-1': 'single', 'JC-1': 'both', 'JC-2': 'new' } as const)[rule];
      return [{ what: 'changesMembers', index, configuration: payload.configuration, step }];
    }
    case 'MC-4':
    case 'MC-5':
      return [{ what: 'waitsToChange', rule, index }];
    case 'MC-6': {
      const isBusy = verdict === 'acted' && transfereeOf(after) !== NOBODY;
      return isBusy ? [{ what: 'waitsToChange', rule: 'LT-1', index: 0 }] : [];
    }
    case 'MC-7': {
      if (givenUp === 1) {
        return [
          { what: 'givesUpChange', servers: failedServers(event, before), round, silent: event.envelope === null },
        ];
      }
      const servers = newcomersOf(before) ?? newcomersOf(after) ?? [];
      return [{ what: verdict === 'acted' ? 'endsRounds' : 'beginsRound', servers, round, upTo }];
    }
    case 'MC-9':
      return [{ what: 'leavesOffice', index }];
    case 'LN-1':
      return [{ what: 'doesNotStand', because: whyNoCandidate(event) }];
    default:
      return [];
  }
}

const transfereeOf = (server: Server): ServerId => leaderRoleIn(server)?.extras.transferee ?? NOBODY;

function newcomersOf(server: Server): readonly ServerId[] | undefined {
  const leader = leaderRoleIn(server);
  return leader === null ? undefined : extrasIn(leader).catchUp?.servers;
}

/** The new servers that caused an abort: those that stalled, or the one whose late response ended the last round. */
function failedServers({ envelope }: SimEvent, before: Server): readonly ServerId[] {
  return envelope === null ? extrasIn(leaderRoleIn(before)!).catchUp!.lagging : [envelope.from];
}

function whyNoCandidate(event: SimEvent): 'learner' | 'removed' | 'newcomer' {
  const configuration = configurationUsedFor(event);
  if (configuration.voters.length === 0) return 'newcomer';
  return memberStatusIn(configuration, event.server) === 'learner' ? 'learner' : 'removed';
}

/** A leader makes the change itself, and that is told as such. */
function learnt({ options }: SimEvent, before: Server, after: Server): Happening[] {
  const [was, is] = [before.persistent.log, after.persistent.log];
  if (was === is || after.volatile.role.name === 'leader') return [];
  const configuration = latestConfiguration(is, options);
  if (sameConfiguration(latestConfiguration(was, options), configuration)) return [];
  const index = changeIndexOf(is);
  const [old, now] = [entryAt(was, index), entryAt(is, index)];
  const isBack = index === 0 || (old !== undefined && now !== undefined && sameEntry(old, now));
  return [{ what: 'learnsMembers', index: isBack ? 0 : index, configuration }];
}
