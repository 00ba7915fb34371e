import { useMemo } from 'react';
import { commandsForMessage } from '../../../components/commands/available-commands.ts';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { MessageGlyph } from '../../../kit/glyphs/index.ts';
import { formatClock, messageAccessibleName } from '../../../../narration/index.ts';
import type { MessageKind } from '../../../../sim/state/types.ts';
import { actions, useStore, type MessageField, type MessageInFlight, type State } from '../../../store/index.ts';
import { CommandButtons } from '../shared/CommandButtons.tsx';
import { FieldRow, FieldList, MissingSelection, PanelSection, SelectionTitle } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';

const labels = {
  title: (id: number) => `Message m${id}`,
  // The keys are message kinds: 'stored' is a success, and 'mismatch' and 'oldTerm' are rejections.
  rpcName: {
    voteRequest: 'RequestVote',
    voteGranted: 'RequestVote reply',
    voteRefused: 'RequestVote reply',
    heartbeat: 'AppendEntries',
    append: 'AppendEntries',
    stored: 'AppendEntries reply',
    mismatch: 'AppendEntries reply',
    oldTerm: 'AppendEntries reply',
    snapshot: 'InstallSnapshot',
    snapshotPart: 'InstallSnapshot reply',
    preVoteRequest: 'PreVote',
    preVoteGranted: 'PreVote reply',
    preVoteRefused: 'PreVote reply',
    timeoutNow: 'TimeoutNow',
    readIndexRequest: 'ReadIndex',
    readIndexGranted: 'ReadIndex reply',
    readIndexRefused: 'ReadIndex reply',
    clientRequest: 'Client request',
    clientAnswer: 'Client response',
  } satisfies Record<MessageKind, string>,
  noEntries: 'none (heartbeat)',
  unknown: 'unknown',
  from: 'from',
  to: 'to',
  sent: 'sent',
  arrives: 'arrives',
  held: 'held until you release it',
  lost: (clock: string) => `lost at ${clock} s`,
  copy: 'This is the second copy of a duplicated message.',
  clock: (clock: string) => `${clock} s`,
} as const;

export function MessageDetails({ id }: { id: number }) {
  const select = useMemo(() => (state: State) => state.messagesInFlight.find((message) => message.id === id), [id]);
  const message = useStore(select);
  return message === undefined ? <MissingSelection kind="message" /> : <Message message={message} />;
}

function Message({ message }: { message: MessageInFlight }) {
  const clock = useStore((state) => state.clock);
  const { id, kind, term, count } = message;
  return (
    <>
      <SelectionTitle
        glyph={<MessageGlyph kind={kind} term={term} entryCount={count} size={34} />}
        title={labels.title(id)}
        subtitle={messageAccessibleName(message, clock)}
      />
      <CommandButtons label={sidePanelText.actions} commands={commandsForMessage(message)} args={{ message: id }} />
      <PanelSection title={labels.rpcName[kind]}>
        <FieldList>
          <FieldRow name={labels.from}>{endpointName(message.from, message)}</FieldRow>
          <FieldRow name={labels.to}>{endpointName(message.to, message)}</FieldRow>
          <Payload id={id} />
          <FieldRow name={labels.sent}>{labels.clock(formatClock(message.sentAt))}</FieldRow>
          <FieldRow name={labels.arrives}>{arrivalText(message)}</FieldRow>
        </FieldList>
        {message.duplicate && <p>{labels.copy}</p>}
      </PanelSection>
    </>
  );
}

/** The message's fields, with the names from Figures 2 and 13 of the paper. */
function Payload({ id }: { id: number }) {
  return useWorkerQuery(actions.fetchMessage, id)?.message.fields.map(([name, value]) => (
    <FieldRow key={name} name={name}>
      {fieldText(name, value)}
    </FieldRow>
  ));
}

function fieldText(name: string, value: MessageField[1]): string {
  if (typeof value === 'object') return value.length === 0 ? labels.noEntries : value.join(', ');
  if (name === 'candidateId' || name === 'leaderId')
    return value === 0 ? labels.unknown : sidePanelText.server(Number(value));
  return String(value);
}

/** The id 0 stands for the message's client. */
const endpointName = (id: number, { client = 1 }: MessageInFlight) =>
  id === 0 ? sidePanelText.client(client) : sidePanelText.server(id);

function arrivalText({ fate, deliverAt }: MessageInFlight): string {
  // `fate` says whether the message will arrive, will be lost, or is held by the user.
  if (fate === 'held') return labels.held;
  return fate === 'lose' ? labels.lost(formatClock(deliverAt)) : labels.clock(formatClock(deliverAt));
}
