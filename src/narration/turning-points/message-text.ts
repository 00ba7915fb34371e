/** Words what the user did to single messages. */
import { isVoteIn } from '#history/turning-points/follow-ups/placement.ts';
import type { Occurrence, TurningPoint } from '#history/turning-points/types.ts';
import { serverNames } from '#sim/util/english.ts';
import type { EventHeading } from '../news/event-heading.ts';
import { joinSentences, playgroundHeading, sentencesByServer, withoutOpeningCapital } from './telling.ts';

const voteIn = ({ news }: Occurrence) => news.row.outcomes.find((outcome) => outcome.what === 'votes');

/** The result of an election names the denials itself. */
export const votesByHandText = (point: TurningPoint): string =>
  joinSentences(
    ...sentencesByServer(
      (point.asides ?? []).filter((aside) => isVoteIn(point, aside) && voteIn(aside)),
      (vote) => [`voted for S${voteIn(vote)!.candidate}`, `voted for S${voteIn(vote)!.candidate}`],
    ),
  );

const isDropped = ({ news: { row } }: Occurrence): boolean =>
  row.outcomes.some((outcome) => outcome.what === 'lost' && outcome.lossReason === 'dropped');

const isDropBetweenServers = (message: Occurrence): boolean =>
  isDropped(message) && message.news.message!.client === undefined;

/** Returns one heading for each message, but only one for equal messages that are dropped one after another. */
function headingsOfMessages(messages: readonly Occurrence[]): readonly EventHeading[] {
  const groups: Occurrence[][] = [];
  for (const message of messages) {
    const earlier = groups.at(-1)?.[0];
    const isSame =
      earlier &&
      [earlier, message].every(isDropBetweenServers) &&
      playgroundHeading(earlier).text === playgroundHeading(message).text;
    if (isSame) groups.at(-1)!.push(message);
    else groups.push([message]);
  }
  return groups.map((group) => {
    const heading = playgroundHeading(group[0]!);
    // The heading of a response names its client.
    if (isDropped(group[0]!) && group[0]!.news.message!.kind === 'clientAnswer') return { ...heading, why: '' };
    if (!isDropBetweenServers(group[0]!)) return heading;
    const recipients = [...new Set(group.map(({ news }) => news.message!.to))];
    return { ...heading, why: `It never reaches ${serverNames(recipients, 'or')}.` };
  });
}

export function messageText(messages: readonly Occurrence[]): EventHeading {
  const [first, ...later] = headingsOfMessages(messages);
  const sentences = later.map(({ text, why }, i) =>
    joinSentences(`Then ${withoutOpeningCapital(text)}.`, why !== (later[i - 1] ?? first!).why && why),
  );
  return { text: first!.text, why: joinSentences(first!.why, ...sentences) };
}
