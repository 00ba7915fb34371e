import type { ComponentProps } from 'react';
import { commandsForMessage, commandsForServer } from '../../../components/commands/available-commands.ts';
import { Button } from '../../../kit/controls/index.ts';
import { messageAccessibleName } from '../../../../narration/index.ts';
import { actions, type Explanation, useStore } from '../../../store/index.ts';
import { CommandButtons } from '../shared/CommandButtons.tsx';
import { sidePanelText } from '../shared/text.ts';
import styles from './DetailsTab.module.css';

const labels = {
  takeAction: 'Take an action here',
  startsBranch: 'An action at this point starts a new branch. The current branch is kept.',
  continuesBranch: 'This is the latest event, so an action here continues the current branch.',
  notCurrent: 'Go to this event to take an action. If the run has later events, your action starts a new branch.',
} as const;

const MAX_MESSAGES = 4;
/** The commands that are offered for a message that has just been sent. */
const SENT_MESSAGE_COMMANDS = ['drop', 'delay', 'duplicate'];

/** The actions that are available right after an event, for its server and for the messages that it sent. */
export function ActionsAtEvent({ explanation }: { readonly explanation: Explanation }) {
  const event = explanation.event!;
  const sentMessageIds = explanation.inFlight.map(({ message }) => message);
  // Event ids start at 0, so this holds if the event is the last one before the position that the user is viewing.
  const isCurrent = useStore((state) => state.eventCount) === event.id + 1;
  const hasLaterEvents = useStore((state) => state.eventCount < state.recordedEnd.events);
  return (
    <section className={styles.takeAction} aria-label={labels.takeAction}>
      <h3>{labels.takeAction}</h3>
      <p>{isCurrent ? (hasLaterEvents ? labels.startsBranch : labels.continuesBranch) : labels.notCurrent}</p>
      {isCurrent ? (
        <AvailableActions server={event.server} sentMessageIds={sentMessageIds} />
      ) : (
        <Button onClick={() => actions.seekEvent(event.id)}>{sidePanelText.goToPoint}</Button>
      )}
    </section>
  );
}

function AvailableActions({ server: id, sentMessageIds }: { server: number; sentMessageIds: readonly number[] }) {
  const server = useStore((state) => state.servers)[id];
  const currentTime = useStore((state) => state.currentTime);
  const inFlight = useStore((state) => state.messagesInFlight).filter((message) => sentMessageIds.includes(message.id));
  return (
    <>
      {inFlight.slice(0, MAX_MESSAGES).map((message) => (
        <LabeledCommands
          key={message.id}
          label={messageAccessibleName(message, currentTime)}
          commands={commandsForMessage(message).filter(({ id }) => SENT_MESSAGE_COMMANDS.includes(id))}
          args={{ message: message.id }}
        />
      ))}
      {server && (
        <LabeledCommands label={sidePanelText.server(id)} commands={commandsForServer(server)} args={{ server: id }} />
      )}
    </>
  );
}

/** Command buttons with a visible label that names their target. */
const LabeledCommands = (props: ComponentProps<typeof CommandButtons>) => (
  <div className={styles.labeledCommands}>
    <span>{props.label}</span>
    <CommandButtons {...props} />
  </div>
);
