/** Words the turning points of elections. */
import { afterEvents } from '#history/record/moment.ts';
import { eventsBetween, eventById, worldAt } from '#history/record/replay.ts';
import { votersOfWin } from '#history/steps/elections.ts';
import { commandOf } from '#history/turning-points/fold.ts';
import { workingLeaders } from '#sim/analysis/connectivity.ts';
import { type Occurrence, partsOf, serversOf } from '#history/turning-points/types.ts';
import { lastIndex, lastTerm, termAt } from '#raft/core/log.ts';
import { nodeOf } from '#sim/state/world.ts';
import { formatList, plural, shortServerNames } from '#sim/util/english.ts';
import { hasWonRace, raceText } from '../news/event-heading.ts';
import { headingOf } from '../news/heading.ts';
import { joinSentences, playgroundHeading, type PointText, serversThat, type Telling } from './telling.ts';

const MAX_LISTED_TERMS = 4;

const electionIn = (news: Occurrence['news'] | undefined) =>
  news?.row.outcomes.find((outcome) => outcome.what === 'startsElection');

export function candidacyText({ point: { main, parts } }: Telling): PointText {
  if (parts.length === 1) return playgroundHeading(main);
  const [all, other] = parts.length === 2 ? ['both', 'the other'] : ['all', 'another'];
  const timedOut = parts.every(({ news }) => !electionIn(news)!.timeoutNowSender);
  return {
    text: serversThat(serversOf(parts), '', `${all} become candidates`),
    why: `Each ${timedOut ? 'times out and ' : ''}votes for itself in term ${main.term}, before it can vote for ${other}.`,
  };
}

export function splitText({ point, view }: Telling): PointText {
  const { text, why } = headingOf(view(), null);
  const terms = partsOf(point, 'split')
    .slice(0, -1)
    .map(({ term }) => `${term}`);
  const listed =
    terms.length > MAX_LISTED_TERMS
      ? `${terms.length} terms from ${terms[0]} on`
      : `${plural(terms.length, 'term', 'terms')} ${formatList(terms, 'and')}`;
  return { text, why: joinSentences(why, terms.length > 0 && `The vote was also split in ${listed}.`) };
}

/** The step-downs that are not a part of the main event, whose heading names its own. */
function stepDownSentence({ point }: Telling): string {
  const stepDowns = partsOf(point, 'stepDown').filter(({ news }) => news.row.id !== point.main.news.row.id);
  const hasSeenTerm = stepDowns.every(({ news }) => news.row.outcomes.some(({ what }) => what === 'adoptsTerm'));
  if (stepDowns.length === 0) return '';
  return `${serversThat(serversOf(stepDowns), 'steps', 'step')} down${hasSeenTerm ? ' on seeing the higher term' : ''}.`;
}

export function defeatText(telling: Telling): PointText {
  const { point } = telling;
  const { main } = point;
  const { text, why } = playgroundHeading(main);
  const attempts = partsOf(point, 'defeat').length;
  return {
    text,
    why: joinSentences(
      why,
      stepDownSentence(telling),
      attempts > 1 && `S${main.server} has failed ${timesText(attempts)} in this way.`,
    ),
    title: `${text} with an out-of-date log`,
  };
}

const timesText = (count: number): string => (count === 2 ? 'twice' : `${count} times`);

export function futileTimeoutText({ point }: Telling): PointText {
  const timeouts = partsOf(point, 'futileTimeout');
  const servers = serversOf(timeouts);
  const terms = timeouts.flatMap(({ news }) => electionIn(news)?.term ?? []);
  const lastTermStarted = terms.reduce((a, b) => Math.max(a, b), 0);
  const isRepeated = timeouts.length > servers.length;
  const times = isRepeated ? ` ${timesText(timeouts.length)}${plural(servers.length, '', ' in all')}` : '';
  const reason = `${plural(servers.length, 'It', 'They')} can’t exchange messages with a majority`;
  const timesOut = `${serversThat(servers, 'times', 'time')} out`;
  return terms.length === 0
    ? {
        text: timesOut + times,
        why: `${reason}, and a pre-vote that fails doesn’t raise the term.`,
        title: `${timesOut} without raising the term`,
      }
    : {
        text: isRepeated
          ? `${timesOut}${times}, up to term ${lastTermStarted}`
          : `${timesOut} but can’t get a majority`,
        why: `${reason}, but each new election raises the term.`,
        title: `${serversThat(servers, 'loses', 'lose')} contact with a majority`,
      };
}

/** Only the first win explains the majority. A later one says why there was an election, and who voted. */
export function winText(telling: Telling): PointText {
  const { history, point, earlier, world } = telling;
  const { server, term, news, basis } = point.main;
  const event = eventById(history, news.row.id)!;
  const voters = votersOfWin(event, eventsBetween(history, afterEvents(event.id), point.moment));
  const { text, why } = playgroundHeading(point.main, { lateVotes: voters.length - votersOfWin(event, []).length });
  const former = earlier.flatMap((each) => partsOf(each, 'win')).at(-1)?.server;
  const supporters = [...new Set(voters)].filter((id) => id !== server).sort((a, b) => a - b);
  const isPlain =
    basis !== 'nothing' && supporters.length > 0 && !news.row.firedRules.some(({ isViolated }) => isViolated);
  const votes = `S${server} leads term ${term} with the ${plural(supporters.length, 'vote', 'votes')} of ${shortServerNames(supporters)}`;
  const logs = isLogInQuestion(telling)
    ? `, whose ${plural(supporters.length, 'log was', 'logs were')} no more up-to-date than its own`
    : '';
  const stale = world().nodes.find(
    ({ status, server: { volatile, persistent } }) =>
      status === 'up' && volatile.role.name === 'leader' && persistent.currentTerm < term,
  );
  return {
    text,
    why: joinSentences(
      causeOfElection(telling),
      former && isPlain ? `${votes}${logs}.` : why,
      stepDownSentence(telling),
    ),
    ...(stale && { remark: `S${stale.id} still believes that it leads term ${stale.server.persistent.currentTerm}.` }),
    ...(former && former !== server && { title: `S${server} takes over from S${former}` }),
  };
}

/** Whether a reader may wonder why the election restriction lets this server win. */
function isLogInQuestion({ point: { main }, earlier, world }: Telling): boolean {
  const { log } = nodeOf(world(), main.server).server.persistent;
  const withOtherEntries = world().nodes.filter(
    ({ server: { persistent: other } }) =>
      lastIndex(other.log) > log.base.index && termAt(log, lastIndex(other.log)) !== lastTerm(other.log),
  );
  return !world().hasLostSafetyGuarantees && (withOtherEntries.length > 1 || earlier.at(-1)?.main.kind === 'defeat');
}

function causeOfElection({ history, point: { main }, earlier }: Telling): string {
  const { candidacy, server } = main;
  const election = electionIn(candidacy);
  if (!candidacy || !election) return '';
  if (election.timeoutNowSender) return `S${election.timeoutNowSender} sent TimeoutNow to S${server}.`;
  const cause = earlier
    .flatMap(({ parts }) => parts)
    .findLast(({ kind, disabledLeader }) => kind === 'win' || kind === 'split' || disabledLeader !== undefined);
  if (cause === undefined || cause.moment.events > candidacy.row.id) return '';
  if (cause.kind === 'split' && cause.term + 1 === election.term && hasWonRace(candidacy))
    return `${raceText(candidacy)} after the split vote.`;
  if (cause.kind === 'split') return `After the split vote, S${server} starts a new election.`;
  const { disabledLeader, news } = cause;
  if (
    disabledLeader === undefined ||
    disabledLeader === server ||
    workingLeaders(worldAt(history, afterEvents(candidacy.row.id))).includes(disabledLeader)
  )
    return `S${server} timed out and asked for votes.`;
  const stop = commandOf(cause)!.name === 'crash' ? 'crashed' : 'stopped';
  const fault = news.row.server === disabledLeader ? stop : 'lost contact with a majority';
  // The timeout that started a pre-vote may precede the fault.
  return `S${server} ${election.followsPreVote ? 'became a candidate' : 'timed out'} after the leader S${disabledLeader} ${fault}.`;
}

/** If the point elects a second leader for a term, names the servers whose votes both have counted. Otherwise returns ''. */
export function doubleVoteText({ history, point, earlier }: Telling): string {
  const [second] = partsOf(point, 'win');
  const first = earlier.flatMap((each) => partsOf(each, 'win')).find(({ term }) => term === second?.term);
  if (!first || !second || first.server === second.server) return '';
  const votersOf = ({ news }: Occurrence): readonly number[] => votersOfWin(eventById(history, news.row.id)!, []);
  const shared = [...new Set(votersOf(first))].filter((id) => votersOf(second).includes(id)).sort((a, b) => a - b);
  return shared.length > 0 ? `Both counted a vote from ${shortServerNames(shared)}.` : '';
}
