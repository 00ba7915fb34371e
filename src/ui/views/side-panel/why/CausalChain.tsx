import { useState, type ReactNode } from 'react';
import type { ActorAt } from '#narration/events/actor.ts';
import { NarrationText } from '#ui/components/text/NarrationText.tsx';
import {
  formatClock,
  inFlightText,
  laterEventSentence,
  sentenceAbout,
  sentenceOf,
  causalChainText,
  type SentenceMark,
} from '#narration/index.ts';
import type { EventId, Micros } from '#sim/state/types.ts';
import type { EventRow } from '#history/describe/types.ts';
import { actions, type Explanation, type CausalLink, useStore } from '#ui/store/index.ts';
import { LinkButton, EventButton, PanelSection } from '../shared/parts.tsx';
import { actorAt } from '#ui/store/run/attribution.ts';
import styles from './why.module.css';

const labels = {
  chain: 'Causes',
  more: (count: number) => `Show ${count} more`,
  effects: 'Effects',
} as const;

/** How many steps are shown initially: the first cause and the last few. */
const INITIAL_STEPS = 5;

/** Hiding a single step would save no space, because a button takes its place. */
function countHiddenSteps(causeCount: number): number {
  const excess = causeCount - INITIAL_STEPS;
  return excess > 1 ? excess : 0;
}

const currentActorAt: ActorAt = (time) => actorAt(useStore.getState(), time);

/** A step that says what happened, but not why. */
const headlineStep = (row: EventRow, { headline, mark } = sentenceAbout(row, [], currentActorAt(row.at))) => ({
  row,
  mark,
  text: [...headline, '.'],
});

interface ChainProps {
  readonly causes: readonly CausalLink[];
  /** The event in the chain that the user has jumped to, or `NO_EVENT` if there is none. */
  readonly currentEvent: EventId;
  readonly onJump: (event: EventId) => void;
  /** Whether each step shows only its headline, without its explanation. Set it if the answer gives the reasons. */
  readonly showsOnlyHeadlines?: boolean;
  /** The events that continue the chain after the explained event. */
  readonly laterEvents: readonly EventRow[];
}

/** Lists the causes of an event in order, then the event itself, and then any later events. */
export function CausalChain({ causes, currentEvent, onJump, showsOnlyHeadlines = false, laterEvents }: ChainProps) {
  const [isExpanded, setIsExpanded] = useState(false);
  // Never collapse the chain of a client request, because its key step, such as a partition or a lost response, is in the middle.
  const hiddenCount =
    isExpanded || causes.some(({ linkKind }) => linkKind === 'client') ? 0 : countHiddenSteps(causes.length);
  const steps = [
    ...causalChainText(causes, currentActorAt).map((sentence, i) =>
      showsOnlyHeadlines ? headlineStep(causes[i]!.row) : { ...sentence, row: causes[i]!.row },
    ),
    ...laterEvents.map((row) => headlineStep(row, laterEventSentence(row, currentActorAt(row.at)))),
  ];
  if (steps.length === 0) return null;
  return (
    <ol aria-label={labels.chain}>
      {steps.map(({ row, mark: iconShape, text: parts }, i) => {
        if (i > 0 && i <= hiddenCount)
          return i === 1 ? (
            <li key="more" className={styles.more}>
              <LinkButton onClick={() => setIsExpanded(true)}>{labels.more(hiddenCount)}</LinkButton>
            </li>
          ) : null;
        return (
          <Step
            key={row.id}
            timeText={formatClock(row.at)}
            iconShape={iconShape}
            isCurrent={row.id === currentEvent}
            isExplained={i === steps.length - 1}
            onJump={() => onJump(row.id)}
          >
            <NarrationText parts={parts} />
          </Step>
        );
      })}
    </ol>
  );
}

interface ConsequencesProps {
  readonly explanation: Explanation;
  readonly now: Micros;
  readonly currentEvent: EventId;
  readonly onJump: (event: EventId) => void;
}

/** Lists an event's effects so far, and the messages from it that are still in flight. */
export function Consequences({ explanation: { effects, inFlight }, now, currentEvent, onJump }: ConsequencesProps) {
  // After seeking back, a message can be in flight and also have a known effect. List only the effect then.
  const unresolvedMessages = inFlight.filter(({ message }) => effects.every((row) => row.message !== message));
  if (effects.length + unresolvedMessages.length === 0) return null;
  return (
    <PanelSection title={labels.effects}>
      <ol aria-label={labels.effects}>
        {effects.map((row) => (
          <EventStep key={row.id} row={row} isCurrent={row.id === currentEvent} onJump={onJump} />
        ))}
        {unresolvedMessages.map((message) => (
          <Step
            key={`m${message.message}`}
            timeText={Number.isFinite(message.deliverAt) ? formatClock(message.deliverAt) : '…'}
            iconShape="hollow"
            onJump={() => actions.select({ kind: 'message', message: message.message })}
          >
            <NarrationText parts={inFlightText(message, now)} />
          </Step>
        ))}
      </ol>
    </PanelSection>
  );
}

interface EventStepProps extends Pick<StepProps, 'isCurrent'> {
  readonly row: EventRow;
  readonly onJump: (event: EventId) => void;
}

/** A step that shows only the event's headline. */
function EventStep({ row, onJump, ...flags }: EventStepProps) {
  const { headline, mark: iconShape } = sentenceOf(row, currentActorAt(row.at));
  return (
    <Step timeText={formatClock(row.at)} iconShape={iconShape} onJump={() => onJump(row.id)} {...flags}>
      <NarrationText parts={headline} />
    </Step>
  );
}

interface StepProps {
  readonly timeText: string;
  readonly iconShape: SentenceMark;
  /** Whether the user has jumped to this step. */
  readonly isCurrent?: boolean;
  /** Whether this step is the event being explained. */
  readonly isExplained?: boolean;
  readonly tabIndex?: number;
  readonly onJump: () => void;
  readonly children: ReactNode;
}

/** One step of a chain, as a button that jumps to it. */
export function Step({
  timeText,
  iconShape,
  isCurrent = false,
  isExplained = false,
  tabIndex,
  onJump,
  children,
}: StepProps) {
  return (
    <li className={styles.step}>
      <EventButton
        timeText={timeText}
        mark={iconShapeFor(iconShape, isExplained)}
        aria-current={isCurrent ? 'step' : undefined}
        aria-description={`At ${timeText} s`}
        tabIndex={tabIndex}
        onClick={onJump}
      >
        {children}
      </EventButton>
    </li>
  );
}

/** Returns the shape of a step's icon. Faults and user actions keep theirs. Only the explained event is solid. */
function iconShapeFor(shape: SentenceMark, isExplained: boolean): SentenceMark {
  if (shape === 'fault' || shape === 'userAction') return shape;
  return isExplained ? 'solid' : 'hollow';
}
