/** Chooses the pictures of follow-ups: what becomes of a client's operation, a single message or a server that was away. */
import type { EntryPattern, ServerLabel } from '#formats/focus.ts';
import { type FollowUpKind, type Occurrence, serversOf } from '#history/turning-points/types.ts';
import { campaignIn } from '#history/news/types.ts';
import { outcomeLabel } from '#narration/outcomes/wording.ts';
import {
  ballotPicture,
  clientsOf,
  heldEntries,
  isConsistencyCheck,
  labelsFor,
  logsPicture,
  markedEntries,
  messagesOf,
  type Pictured,
  ringPicture,
  type SlidePicture,
} from './slide-picture-parts.ts';

const caughtUpEntries = (catchUps: readonly Occurrence[]): readonly EntryPattern[] =>
  catchUps.flatMap(({ entries, server }) => markedEntries(entries, () => [server]));

/** Shows the client, and where its write is stored. */
function operationPicture({ own, world }: Pictured): SlidePicture {
  const told = own.slice(0, 1);
  const entries = heldEntries(told, world());
  return (entries.length > 0 ? logsPicture : ringPicture)({
    ...clientsOf(told.map(({ operation }) => operation!)),
    entries,
  });
}

export const FOLLOW_UP_PICTURES: Readonly<Record<FollowUpKind, (pictured: Pictured) => SlidePicture>> = {
  savedResponse: operationPicture,
  waitingRead: ({ point: { main } }) =>
    ringPicture({
      ...clientsOf([main.operation!]),
      messages: messagesOf([main]),
      labels: labelsFor([main.server], 'Read waits'),
    }),
  deniedCampaign({ point: { main } }) {
    const { candidate, term } = main.news.defeat!;
    return ballotPicture('votes', [candidate], term);
  },
  catchUp: ({ own }) => logsPicture({ entries: caughtUpEntries(own), labels: labelsFor(serversOf(own), 'Catches up') }),
  giveUp: operationPicture,
  // The marks would leave out the entry that the retry adds.
  retry: ({ point: { main } }) => (main.entries.length > 0 ? logsPicture : ringPicture)(clientsOf([main.operation!])),
  message: messagePicture,
  timeout: ({ own, point: { main } }) =>
    ballotPicture('cluster', serversOf(own), campaignIn(main.news)!.term, {
      labels: labelsFor(serversOf(own), 'Times out'),
    }),
};

/** A consistency check needs the logs. */
function messagePicture({ own }: Pictured): SlidePicture {
  // A server's label is about the last message that it has received.
  const labels = serversOf(own).flatMap((server): ServerLabel | [] => {
    const received = own.findLast((part) => part.server === server && part.news.message?.isLost === false);
    const text = received?.news.row.outcomes.map((outcome) => outcomeLabel(outcome, server)).find(Boolean);
    return text ? { server, text } : [];
  });
  return (isConsistencyCheck(own[0]!) ? logsPicture : ringPicture)({ messages: messagesOf(own), labels });
}

/** Adds what the follow-ups that are only a sentence of the slide name: a client, a lost message or a server's new entries. */
export function withAsides({ focus, mainView }: SlidePicture, asides: readonly Occurrence[]): SlidePicture {
  const operations = asides.flatMap(({ operation }) => operation ?? []);
  const lost = asides.filter(({ kind, news }) => kind === 'message' && news.message?.isLost);
  const client = lost.find(({ news }) => news.message!.client)?.news.message!.client;
  const entries = caughtUpEntries(asides.filter(({ kind }) => kind === 'catchUp'));
  return {
    focus: {
      ...(client !== undefined && { clients: [client] }),
      ...(operations.length > 0 && clientsOf(operations)),
      ...(entries.length > 0 && { entries }),
      ...focus,
      ...(lost.length > 0 && { messages: [...(focus.messages ?? []), ...messagesOf(lost)] }),
    },
    mainView,
  };
}
