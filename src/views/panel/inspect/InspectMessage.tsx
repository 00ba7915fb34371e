import { useMemo } from 'react';
import { commandsAtMessage } from '../../../components/commands.ts';
import { useAnswer } from '../../../components/useAnswer.ts';
import { MessageGlyph } from '../../../design/glyphs/index.ts';
import { formatClock, nameOfMessage } from '../../../narration/index.ts';
import type { MessageKind } from '../../../sim/types.ts';
import { actions, useStore, type MessageField, type MessageState, type State } from '../../../store/index.ts';
import { Commands } from '../Commands.tsx';
import { Field, Fields, Gone, Section, Title } from '../parts.tsx';
import { shared } from '../words.ts';

const words = {
  title: (id: number) => `Message m${id}`,
  paper: {
    voteRequest: 'RequestVote',
    voteGranted: 'RequestVote, answer',
    voteRefused: 'RequestVote, answer',
    heartbeat: 'AppendEntries',
    append: 'AppendEntries',
    stored: 'AppendEntries, answer',
    mismatch: 'AppendEntries, answer',
    oldTerm: 'AppendEntries, answer',
    snapshot: 'InstallSnapshot',
    snapshotPart: 'InstallSnapshot, answer',
    preVoteRequest: 'PreVote',
    preVoteGranted: 'PreVote, answer',
    preVoteRefused: 'PreVote, answer',
    timeoutNow: 'TimeoutNow',
    readIndexRequest: 'ReadIndex',
    readIndexGranted: 'ReadIndex, answer',
    readIndexRefused: 'ReadIndex, answer',
    clientRequest: 'Client request',
    clientAnswer: 'Client answer',
  } satisfies Record<MessageKind, string>,
  noEntries: 'none: a heartbeat',
  nobody: 'nobody it knows of',
  from: 'from',
  to: 'to',
  sent: 'sent',
  arrives: 'arrives',
  held: 'held until you release it',
  lost: (clock: string) => `lost at ${clock} s`,
  copy: 'This is the second copy of a duplicated message.',
  clock: (clock: string) => `${clock} s`,
} as const;

export function InspectMessage({ id }: { id: number }) {
  const select = useMemo(() => (state: State) => state.messages.find((message) => message.id === id), [id]);
  const message = useStore(select);
  return message === undefined ? <Gone kind="message" /> : <Message message={message} />;
}

function Message({ message }: { message: MessageState }) {
  const clock = useStore((state) => state.clock);
  const { id, kind, term, count } = message;
  return (
    <>
      <Title
        glyph={<MessageGlyph kind={kind} term={term} count={count} size={34} />}
        title={words.title(id)}
        lead={nameOfMessage(message, clock)}
      />
      <Commands label={shared.actions} commands={commandsAtMessage(message)} args={{ message: id }} />
      <Section title={words.paper[kind]}>
        <Fields>
          <Field name={words.from}>{endOf(message.from, message)}</Field>
          <Field name={words.to}>{endOf(message.to, message)}</Field>
          <Payload id={id} />
          <Field name={words.sent}>{words.clock(formatClock(message.sentAt))}</Field>
          <Field name={words.arrives}>{arrival(message)}</Field>
        </Fields>
        {message.duplicate && <p>{words.copy}</p>}
      </Section>
    </>
  );
}

/** What the message says, under the names of Figures 2 and 13. */
function Payload({ id }: { id: number }) {
  return useAnswer(actions.fetchMessage, id)?.map(([name, value]) => (
    <Field key={name} name={name}>
      {fieldText(name, value)}
    </Field>
  ));
}

function fieldText(name: string, value: MessageField[1]): string {
  if (typeof value === 'object') return value.length === 0 ? words.noEntries : value.join(', ');
  if (name === 'candidateId' || name === 'leaderId') return value === 0 ? words.nobody : shared.server(Number(value));
  return String(value);
}

const endOf = (id: number, { client = 1 }: MessageState) => (id === 0 ? shared.client(client) : shared.server(id));

function arrival({ fate, deliverAt }: MessageState): string {
  if (fate === 'held') return words.held;
  return fate === 'lose' ? words.lost(formatClock(deliverAt)) : words.clock(formatClock(deliverAt));
}
