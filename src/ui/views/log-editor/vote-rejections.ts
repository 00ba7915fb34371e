/** Why a candidate does not get a vote (RV-3). */
import { plural } from '../../../narration/index.ts';
import type { ServerLog } from '../../../narration/safety/impossible-logs.ts';
import { serverNames } from './text.ts';

/** `refusing`: all who refuse the candidate for its log. Theirs end in a later term, or in the same one and are longer. */
export function voteRejectionText({ id, log }: ServerLog, refusing: readonly ServerLog[]): string {
  const term = log.at(-1);
  if (term === undefined) return `${refuse(refusing)} S${id}, whose log is empty.`;
  const later = refusing.filter((holder) => holder.log.at(-1) !== term);
  const longer = refusing.filter((holder) => holder.log.at(-1) === term);
  if (later.length === 0)
    return `${refuse(longer)} S${id}: ${ownLogs(longer)} in the same term and ${plural(longer.length, 'is', 'are')} longer.`;
  const [first, ...others] = new Set(later.map((holder) => holder.log.at(-1)));
  const end = others.length === 0 ? `term ${first}, a later one than ${term}` : `later terms than ${term}`;
  const why = `${refuse(later)} S${id}: ${ownLogs(later)} in ${end}.`;
  return longer.length === 0 ? why : `${why} ${refuse(longer)}, too: the same term, but longer.`;
}

const refuse = (holders: readonly ServerLog[]) =>
  `${serverNames(holders.map(({ id }) => id))} ${plural(holders.length, 'refuses', 'refuse')}`;
const ownLogs = ({ length }: readonly ServerLog[]) => plural(length, 'its own log ends', 'their logs end');
