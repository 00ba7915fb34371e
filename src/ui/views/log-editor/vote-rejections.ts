/** Why a candidate does not get a vote (RV-3). */
import { plural } from '../../../narration/index.ts';
import type { ServerLog } from '../../../narration/safety/impossible-logs.ts';
import { serverNames } from './text.ts';

/** `refusing`: the servers whose logs end in a later term than the candidate's, or end in the same term and are longer. */
export function voteRejectionText({ id, log }: ServerLog, refusing: readonly ServerLog[]): string {
  const term = log.at(-1);
  if (term === undefined) return `${refuse(refusing)} S${id}, whose log is empty.`;
  const later = refusing.filter((holder) => holder.log.at(-1) !== term);
  const longer = refusing.filter((holder) => holder.log.at(-1) === term);
  if (later.length === 0) return `${refuse(longer)} S${id}, because ${longerLogs(longer)}.`;
  const [first, ...others] = new Set(later.map((holder) => holder.log.at(-1)));
  const end = others.length === 0 ? `term ${first}` : 'later terms';
  const why = `${refuse(later)} S${id}, because ${ownLogs(later)} in ${end} and S${id}’s log ends in term ${term}.`;
  return longer.length === 0 ? why : `${why} ${refuse(longer)} S${id} either, because ${longerLogs(longer)}.`;
}

const refuse = (holders: readonly ServerLog[]) => `${serverNames(holders.map(({ id }) => id))} won’t vote for`;
const ownLogs = ({ length }: readonly ServerLog[]) => plural(length, 'its own log ends', 'their logs end');
const longerLogs = (holders: readonly ServerLog[]) =>
  `${ownLogs(holders)} in the same term and ${plural(holders.length, 'is', 'are')} longer`;
