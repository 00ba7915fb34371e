import { useMemo, useState, type FocusEvent, type PointerEvent } from 'react';
import { whyQueryFor } from '../../../components/why-query.ts';
import { selectHasMembershipChanged } from '../../../components/quorum/configuration-names.ts';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { Button } from '../../../kit/controls/index.ts';
import { whyQuestionText } from '../../../../narration/index.ts';
import type { EventId } from '../../../../sim/state/types.ts';
import { actions, useStore, type Explanation, type ExplanationQuery, type Selection } from '../../../store/index.ts';
import { ModelCheckerSection } from '../shared/model-checker-links.tsx';
import { QuorumSection } from '../membership/QuorumSection.tsx';
import { PanelNote, TabScrollArea } from '../shared/parts.tsx';
import { ExplanationView } from './ExplanationView.tsx';
import { loadExplanation, LATEST_KEY_EVENT } from './explanation.ts';
import { SuggestedQuestions } from './SuggestedQuestions.tsx';
import styles from './why.module.css';

const labels = {
  latest: 'Nothing is selected, so here is the latest key event:',
  link: 'There is nothing to explain about a link, so here is the latest key event:',
  nothing: 'Nothing has happened yet.',
  unknown: 'No explanation is available for that question in this run.',
  missingSelection: {
    event: 'This event is not part of the current branch.',
    message: 'This message is no longer in flight.',
  },
  youAsked: 'You asked:',
  back: 'Back to the selection',
  pinned: 'Stepping through the explanation of:',
  unpin: 'Explain this step',
} as const;

/** The Why? tab. It explains the user's question, the selection or the latest key event, in that order of priority. */
export function WhySection() {
  const selection = useStore((state) => state.selection);
  const userQuestion = useStore((state) => state.explanationQuery);
  const playing = useStore((state) => state.playing);
  const { isBeingRead, handlers } = useIsBeingRead();
  const query = useMemo(() => userQuestion ?? whyQueryFor(selection) ?? LATEST_KEY_EVENT, [userQuestion, selection]);
  // The third argument freezes the latest key event while the user reads it during playback.
  const answer = useLastLoaded(
    useWorkerQuery(loadExplanation, query, isBeingRead && playing && query === LATEST_KEY_EVENT),
  );
  // Clicking a step selects its event. Pin the explanation, so that it doesn't change while the user steps through it.
  const [pin, setPin] = useState<{ explanation: Explanation; step: EventId } | null>(null);
  const activePin = pin !== null && selection.kind === 'event' && selection.event === pin.step ? pin : null;
  const isOnOtherStep = activePin !== null && activePin.step !== activePin.explanation.event?.id;
  const explanation = activePin?.explanation ?? answer;
  const hasMembershipChanged = useStore(selectHasMembershipChanged);
  return (
    <TabScrollArea className={styles.panel} {...handlers}>
      {isOnOtherStep ? (
        <Aside text={labels.pinned} action={labels.unpin} onAction={() => setPin(null)} />
      ) : userQuestion !== null ? (
        <Aside
          text={labels.youAsked}
          question={userQuestion}
          action={labels.back}
          onAction={() => actions.askWhy(null)}
        />
      ) : (
        query === LATEST_KEY_EVENT &&
        explanation && <PanelNote size="lead">{selection.kind === 'link' ? labels.link : labels.latest}</PanelNote>
      )}
      {explanation ? (
        <ExplanationView
          explanation={explanation}
          offersModelChecker
          currentEvent={isOnOtherStep ? activePin.step : -1}
          onJump={(step) => {
            setPin({ explanation, step });
            actions.seekEvent(step);
          }}
        />
      ) : (
        explanation === null && <PanelNote size="lead">{emptyText(selection, query)}</PanelNote>
      )}
      {hasMembershipChanged && explanation?.decision && (
        <QuorumSection decision={explanation.decision} isSubsection isReached />
      )}
      <SuggestedQuestions currentQuestion={userQuestion} diagnosis={explanation?.diagnosis ?? null} />
      <ModelCheckerSection />
    </TabScrollArea>
  );
}

interface AsideProps {
  readonly text: string;
  readonly question?: ExplanationQuery;
  readonly action: string;
  readonly onAction: () => void;
}

const Aside = ({ text, question, action, onAction }: AsideProps) => (
  <div className={styles.aside}>
    <span>
      {text} {question && <b>{<NarrationText parts={whyQuestionText(question)} />}</b>}
    </span>
    <Button onClick={onAction}>{action}</Button>
  </div>
);

function emptyText(selection: Selection, query: ExplanationQuery | typeof LATEST_KEY_EVENT): string {
  if (query === LATEST_KEY_EVENT) return labels.nothing;
  return selection.kind === 'event' || selection.kind === 'message'
    ? labels.missingSelection[selection.kind]
    : labels.unknown;
}

/** Keeps returning the previous value while the next one is loading. */
function useLastLoaded<T>(value: T | undefined): T | undefined {
  const [lastValue, setLastValue] = useState(value);
  if (value !== undefined && value !== lastValue) setLastValue(value);
  return value ?? lastValue;
}

/** Tracks whether the pointer or the focus is inside the tab, so that its text can be frozen during playback. */
function useIsBeingRead() {
  const [isHovered, setIsHovered] = useState(false);
  const [focused, setFocused] = useState(false);
  const handlers = {
    onPointerEnter: ({ pointerType }: PointerEvent) => setIsHovered(pointerType === 'mouse'),
    onPointerLeave: () => setIsHovered(false),
    onFocus: () => setFocused(true),
    onBlur: ({ currentTarget, relatedTarget }: FocusEvent<HTMLElement>) =>
      setFocused(currentTarget.contains(relatedTarget)),
  };
  return { isBeingRead: isHovered || focused, handlers };
}
