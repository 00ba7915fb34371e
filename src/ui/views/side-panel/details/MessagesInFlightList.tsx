import { sort } from 'd3';
import { MessageGlyph } from '../../../kit/glyphs/index.ts';
import { messageAccessibleName, plural } from '../../../../narration/index.ts';
import { actions, useStore } from '../../../store/index.ts';
import { PanelNote, PanelSection, TextButton } from '../shared/parts.tsx';
import styles from './DetailsTab.module.css';

const labels = {
  messages: 'Messages in flight',
  noMessages: 'No messages in flight.',
  pauseToChoose: (count: number) => `${count} ${plural(count, 'message', 'messages')} in flight. Pause to select one.`,
  more: (count: number) => `${count} more ${plural(count, 'message is', 'messages are')} not listed.`,
} as const;

const MAX_LISTED = 20;

/** Lists the messages in flight, as another way to select one. */
export function MessagesInFlightList() {
  const playing = useStore((state) => state.playing);
  return <PanelSection title={labels.messages}>{playing ? <MessageCount /> : <MessageList />}</PanelSection>;
}

/** Replaces the message list during playback, when the list would change too fast to pick from. */
function MessageCount() {
  const count = useStore((state) => state.messagesInFlight.length + state.omittedMessageCount);
  return <PanelNote>{count === 0 ? labels.noMessages : labels.pauseToChoose(count)}</PanelNote>;
}

function MessageList() {
  const messages = useStore((state) => state.messagesInFlight);
  const omittedCount = useStore((state) => state.omittedMessageCount);
  const clock = useStore((state) => state.clock);
  if (messages.length === 0) return <PanelNote>{labels.noMessages}</PanelNote>;
  const messagesByArrival = sort(messages, ({ deliverAt }) => deliverAt);
  const unlistedCount = Math.max(0, messagesByArrival.length - MAX_LISTED) + omittedCount;
  return (
    <>
      <ul className={styles.messages}>
        {messagesByArrival.slice(0, MAX_LISTED).map((message) => (
          <li key={message.id}>
            <TextButton onClick={() => actions.select({ kind: 'message', message: message.id })}>
              <MessageGlyph kind={message.kind} term={message.term} entryCount={message.count} size={30} />
              {messageAccessibleName(message, clock)}
            </TextButton>
          </li>
        ))}
      </ul>
      {unlistedCount > 0 && <PanelNote>{labels.more(unlistedCount)}</PanelNote>}
    </>
  );
}
