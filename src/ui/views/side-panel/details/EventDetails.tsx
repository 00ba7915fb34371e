import { useMemo, type ComponentProps } from 'react';
import { commandsForMessage, commandsForServer } from '../../../components/commands/available-commands.ts';
import { FiredRuleCards } from '../../../components/rules/FiredRuleCards.tsx';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { useEventRow } from '../../../hooks/use-event-row.ts';
import { Button } from '../../../kit/controls/index.ts';
import { formatClock, formatCount, messageAccessibleName, sentencesOf } from '../../../../narration/index.ts';
import type { EventId } from '../../../../sim/state/types.ts';
import type { EventRow } from '../../../../history/describe/types.ts';
import { actions, useStore, type EventDetail, type Explanation, type State } from '../../../store/index.ts';
import { CommandButtons } from '../shared/CommandButtons.tsx';
import { QuorumSection } from '../membership/QuorumSection.tsx';
import { MissingSelection, EventMarker, PanelNote, PanelSection, SelectionTitle } from '../shared/parts.tsx';
import { Consequences, ShortCausalChain } from '../why/CausalChain.tsx';
import { sidePanelText } from '../shared/text.ts';
import { BeforeAfter, LogChange } from './BeforeAfter.tsx';
import styles from './DetailsTab.module.css';

const labels = {
  at: (clock: string, id: string) => `${clock} s, event ${id}`,
  isInFuture: 'This event happens later in the run.',
  also: 'Also in this event',
  causes: 'Causes',
  takeAction: 'Take an action here',
  startsBranch: 'An action at this point starts a new branch. The current branch is kept.',
  continuesBranch: 'This is the latest event, so an action here continues the current branch.',
  notCurrent: 'Go to this event to take an action. If the run has later events, your action starts a new branch.',
} as const;
const selectEvents = (state: State) => state.eventCount;
const selectClock = (state: State) => state.clock;

/** Inspects an event: what it changed, its causes, its consequences and the actions available after it. */
export function EventDetails({ id }: { id: EventId }) {
  const row = useEventRow(id);
  const detail = useWorkerQuery(actions.fetchEventDetail, id);
  const question = useMemo(() => ({ about: 'event', event: id }) as const, [id]);
  const explanation = useWorkerQuery(actions.fetchExplanation, question);
  const isInFuture = id >= useStore(selectEvents);
  if (row) return <EventCard row={row} detail={detail ?? null} explanation={explanation ?? null} />;
  if (isInFuture) return <FutureEvent id={id} />;
  return row === null ? <MissingSelection kind="event" /> : null;
}

interface CardProps {
  readonly row: EventRow;
  readonly detail: EventDetail | null;
  readonly explanation: Explanation | null;
}

export function EventCard({ row, detail, explanation }: CardProps) {
  const clock = useStore(selectClock);
  const [mainSentence, ...otherSentences] = sentencesOf(row);
  if (mainSentence === undefined) return <MissingSelection kind="event" />;
  return (
    <>
      <SelectionTitle
        glyph={<EventMarker mark={mainSentence.mark} />}
        title={<NarrationText parts={mainSentence.headline} />}
        subtitle={labels.at(formatClock(row.at), formatCount(row.id + 1))}
      />
      {mainSentence.reason.length > 0 && (
        <p>
          <NarrationText parts={mainSentence.reason} showsTermBullets />
        </p>
      )}
      {explanation?.decision && <QuorumSection decision={explanation.decision} isSubsection isReached />}
      {detail && <BeforeAfter detail={detail} />}
      {detail && <LogChange detail={detail} />}
      {otherSentences.length > 0 && (
        <PanelSection title={labels.also}>
          <ul className={styles.also}>
            {otherSentences.map((sentence, i) => (
              <li key={i}>
                <NarrationText parts={sentence.headline} showsTermBullets />.{' '}
                <NarrationText parts={sentence.reason} showsTermBullets />
              </li>
            ))}
          </ul>
        </PanelSection>
      )}
      <FiredRuleCards row={row} />
      {explanation && (
        <>
          <PanelSection title={labels.causes}>
            <ShortCausalChain causes={explanation.causes} onJump={actions.seekEvent} />
          </PanelSection>
          <Consequences explanation={explanation} now={clock} currentEvent={row.id} onJump={actions.seekEvent} />
        </>
      )}
      <ActionsAtEvent row={row} sentMessageIds={explanation?.inFlight.map(({ message }) => message) ?? []} />
    </>
  );
}

/** Shown when the user has gone back to a time before the selected event. */
function FutureEvent({ id }: { id: EventId }) {
  return (
    <>
      <PanelNote size="body">{labels.isInFuture}</PanelNote>
      <div>
        <Button onClick={() => actions.seekEvent(id)}>{sidePanelText.goToPoint}</Button>
      </div>
    </>
  );
}

const MAX_MESSAGES = 4;
/** The commands that are offered for a message that has just been sent. */
const SENT_MESSAGE_COMMANDS = ['drop', 'delay', 'duplicate'];

/** The actions that are available right after an event, for its server and for the messages that it sent. */
function ActionsAtEvent({ row, sentMessageIds }: { row: EventRow; sentMessageIds: readonly number[] }) {
  const isCurrent = useStore(selectEvents) === row.id + 1;
  const hasLaterEvents = useStore((state) => state.eventCount < state.recordedEnd.events);
  return (
    <section className={styles.takeAction} aria-label={labels.takeAction}>
      <h3>{labels.takeAction}</h3>
      <p>{isCurrent ? (hasLaterEvents ? labels.startsBranch : labels.continuesBranch) : labels.notCurrent}</p>
      {isCurrent ? (
        <AvailableActions server={row.server} sentMessageIds={sentMessageIds} />
      ) : (
        <Button onClick={() => actions.seekEvent(row.id)}>{sidePanelText.goToPoint}</Button>
      )}
    </section>
  );
}

function AvailableActions({ server: id, sentMessageIds }: { server: number; sentMessageIds: readonly number[] }) {
  const server = useStore((state) => state.servers)[id];
  const clock = useStore(selectClock);
  const inFlight = useStore((state) => state.messagesInFlight).filter((message) => sentMessageIds.includes(message.id));
  return (
    <>
      {inFlight.slice(0, MAX_MESSAGES).map((message) => (
        <LabeledCommands
          key={message.id}
          label={messageAccessibleName(message, clock)}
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
