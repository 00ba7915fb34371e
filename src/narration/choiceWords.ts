/** The words for what can happen next. Another language is another value. */
import type { Index, ServerId } from '../raft/types.ts';
import { commandNamed } from '../sim/index.ts';
import type { MessageId } from '../sim/types.ts';
import { lowered, type Parts, S, say } from './parts.ts';
import { englishState } from './stateWords.ts';
import type { MessageView } from './view.ts';

const end = (id: ServerId, client?: number) => (id !== 0 ? S(id) : client === undefined ? 'client' : `C${client}`);

export const englishChoices = {
  someMessage: (message: MessageId): Parts => say`Message m${message}`,
  message: ({ kind, from, to, count, client, asks }: MessageView): Parts => {
    const name = asks ? englishState.names.asks[asks] : englishState.names.message[kind];
    return say`${kind === 'append' ? `${name} +${count}` : name}, ${end(from, client)} to ${end(to, client)}`;
  },
  diskWrite: (server: ServerId): Parts => say`${S(server)} writes to disk`,
  timer: {
    election: (server: ServerId): Parts => say`${S(server)}, election timer`,
    heartbeat: (server: ServerId): Parts => say`${S(server)}, heartbeat`,
    silence: (server: ServerId): Parts => say`${S(server)}, silence of its leader`,
  },
  nothing: say`Then nothing changes.`,
  speaks: (server: ServerId): Parts => say`Then ${S(server)} may send what waited for this write.`,
  ownCopyCounts: (server: ServerId): Parts => say`Then ${S(server)} counts its own copy.`,
  writes: (server: ServerId, first: Index, last: Index): Parts =>
    first === last
      ? say`Then ${S(server)} writes entry ${first} to disk.`
      : say`Then ${S(server)} writes entries ${first} to ${last} to disk.`,
  then: (headline: Parts): Parts => say`Then ${lowered(headline)}.`,
  verb(name: string): string {
    const command = commandNamed(name);
    return command?.verb ?? command?.label ?? name;
  },
};

export type ChoiceWords = typeof englishChoices;
