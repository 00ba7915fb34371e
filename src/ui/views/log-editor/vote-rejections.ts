/** Explains why the election restriction (§5.4.1) denies a candidate some votes. */
import { plural } from '../../../narration/index.ts';
import type { ServerLog } from '../../../narration/safety/impossible-logs.ts';
import { serverNames } from './text.ts';

/**
 * `voters` must have logs that are more up-to-date than the candidate's: they end in a later term, or in the same term
 * and are longer.
 */
export function voteRejectionText({ id, log }: ServerLog, voters: readonly ServerLog[]): string {
  const term = log.at(-1);
  if (term === undefined) return `${wontVoteFor(voters)} S${id}, whose log is empty.`;
  const later = voters.filter((voter) => voter.log.at(-1) !== term);
  const longer = voters.filter((voter) => voter.log.at(-1) === term);
  if (later.length === 0) return `${wontVoteFor(longer)} S${id}, because ${longerLogs(longer)}.`;
  const [first, ...others] = new Set(later.map((voter) => voter.log.at(-1)));
  const end = others.length === 0 ? `term ${first}` : 'later terms';
  const why = `${wontVoteFor(later)} S${id}, because ${ownLogs(later)} in ${end} and S${id}’s log ends in term ${term}.`;
  return longer.length === 0 ? why : `${why} ${wontVoteFor(longer)} S${id} either, because ${longerLogs(longer)}.`;
}

const wontVoteFor = (servers: readonly ServerLog[]) => `${serverNames(servers.map(({ id }) => id))} won’t vote for`;
const ownLogs = ({ length }: readonly ServerLog[]) => plural(length, 'its own log ends', 'their logs end');
const longerLogs = (servers: readonly ServerLog[]) =>
  `${ownLogs(servers)} in the same term and ${plural(servers.length, 'is', 'are')} longer`;
