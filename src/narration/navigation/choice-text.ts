/** The words for what can happen next. Another language is another value. */
import type { Index, ServerId } from '../../raft/core/types.ts';
import { commandDefinition, type CommandName } from '../../sim/index.ts';
import type { MessageId } from '../../sim/state/types.ts';
import { lowercaseFirst, type RichText, S, say } from '../core/parts.ts';
import { STATE_TEXT } from '../state/state-text.ts';
import type { MessageView } from '../state/cluster-view.ts';

const end = (id: ServerId, client?: number) => (id !== 0 ? S(id) : client === undefined ? 'client' : `C${client}`);

export const CHOICE_TEXT = {
  someMessage: (message: MessageId): RichText => say`Message m${message}`,
  message: ({ kind, from, to, count, client, asks }: MessageView): RichText => {
    const name = asks ? STATE_TEXT.names.asks[asks] : STATE_TEXT.names.message[kind];
    return say`${kind === 'append' ? `${name} +${count}` : name}, ${end(from, client)} to ${end(to, client)}`;
  },
  diskWrite: (server: ServerId): RichText => say`${S(server)} writes to disk`,
  timer: {
    election: (server: ServerId): RichText => say`${S(server)}, election timer`,
    heartbeat: (server: ServerId): RichText => say`${S(server)}, heartbeat`,
    silence: (server: ServerId): RichText => say`${S(server)}, silence of its leader`,
  },
  nothing: say`Then nothing changes.`,
  speaks: (server: ServerId): RichText => say`Then ${S(server)} may send what waited for this write.`,
  ownCopyCounts: (server: ServerId): RichText => say`Then ${S(server)} counts its own copy.`,
  writes: (server: ServerId, first: Index, last: Index): RichText =>
    first === last
      ? say`Then ${S(server)} writes entry ${first} to disk.`
      : say`Then ${S(server)} writes entries ${first} to ${last} to disk.`,
  then: (headline: RichText): RichText => say`Then ${lowercaseFirst(headline)}.`,
  verb(name: CommandName): string {
    const { verb, label } = commandDefinition(name);
    return verb ?? label;
  },
};

export type ChoiceMessages = typeof CHOICE_TEXT;
