import { useMemo, useState, type FocusEvent, type PointerEvent } from 'react';
import { whyQueryFor } from '../../../components/why-query.ts';
import { selectHasMembershipChanged } from '../../../components/quorum/configuration-names.ts';
import { FiredRuleCards } from '../../../components/rules/FiredRuleCards.tsx';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { Button } from '../../../kit/controls/index.ts';
import {
  absenceText,
  explanationTitle,
  formatClock,
  formatCount,
  plainText,
  whyQuestionText,
} from '../../../../narration/index.ts';
import type { EventId, Micros } from '../../../../sim/state/types.ts';
import { actions, useStore, type Explanation, type ExplanationQuery, type Selection } from '../../../store/index.ts';
import { ModelCheckerSection, ModelCheckerButton } from '../shared/model-checker-links.tsx';
import { QuorumSection } from '../membership/QuorumSection.tsx';
import { LineButton, PanelNote, TabScrollArea, PanelSection, SelectionTitle } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import { CausalChain, Consequences } from './CausalChain.tsx';
import { loadExplanation, LATEST_KEY_EVENT } from './explanation.ts';
import { SuggestedQuestions } from './SuggestedQuestions.tsx';
import styles from './WhyTab.module.css';

const labels = {
  latest: 'Nothing is selected, so here is the latest key event:',
  link: 'There is nothing to explain about a link, so here is the latest key event:',
  nothing: 'Nothing has happened yet.',
  unknown: 'Nothing in this run answers that question.',
  gone: {
    event: 'This event is not part of the current branch.',
    message: 'This message is no longer in flight.',
  },
  asked: 'You asked:',
  back: 'Back to the selection',
  pinned: 'Stepping through the explanation of:',
  unpin: 'Explain this step',
  when: (clock: string, id: string) => `${clock} s, event ${id}`,
  origin: 'Origin',
  lastElection: 'The last successful election',
  history: 'How this happened',
  /** An answer stands for a while, and the run goes on. */
  whyNot: (clock: string) => `Why not? At ${clock} s:`,
  at: (clock: string) => `At ${clock} s:`,
  noAnswer: (clock: string) => `Why is there no response yet? At ${clock} s:`,
  stale: 'Why is this response stale?',
} as const;

/** Why is it so? The story of the selection, or of what was asked, or else of what happened last. */
export function WhyTab() {
  const selection = useStore((state) => state.selection);
  const asked = useStore((state) => state.explanationQuery);
  const playing = useStore((state) => state.playing);
  const { held, handlers } = useHeld();
  const about = useMemo(() => asked ?? whyQueryFor(selection) ?? LATEST_KEY_EVENT, [asked, selection]);
  const answer = useLast(useWorkerQuery(loadExplanation, about, held && playing && about === LATEST_KEY_EVENT));
  // A click on a step goes there and selects it; the story that the reader walks through stays.
  const [walk, setWalk] = useState<{ story: Explanation; step: EventId } | null>(null);
  const walking = walk !== null && selection.kind === 'event' && selection.event === walk.step ? walk : null;
  const astray = walking !== null && walking.step !== walking.story.event?.id;
  const story = walking?.story ?? answer;
  const membersChange = useStore(selectHasMembershipChanged);
  return (
    <TabScrollArea className={styles.panel} {...handlers}>
      {astray ? (
        <Aside text={labels.pinned} action={labels.unpin} onAct={() => setWalk(null)} />
      ) : asked !== null ? (
        <Aside text={labels.asked} question={asked} action={labels.back} onAct={() => actions.askWhy(null)} />
      ) : (
        about === LATEST_KEY_EVENT &&
        story && <PanelNote size="lead">{selection.kind === 'link' ? labels.link : labels.latest}</PanelNote>
      )}
      {story ? (
        <ExplanationView
          story={story}
          asks
          at={astray ? walking.step : -1}
          onJump={(step) => {
            setWalk({ story, step });
            actions.seekEvent(step);
          }}
        />
      ) : (
        story === null && <PanelNote size="lead">{nothingAbout(selection, about)}</PanelNote>
      )}
      {membersChange && story?.decision && <QuorumSection decision={story.decision} isPart isDone />}
      <SuggestedQuestions asked={asked} absence={story?.diagnosis ?? null} />
      <ModelCheckerSection />
    </TabScrollArea>
  );
}

interface StoryProps {
  /** It offers the question about all runs that goes with it. */
  readonly asks?: boolean;
  readonly story: Explanation;
  readonly at: EventId;
  readonly onJump: (event: EventId) => void;
}
export function ExplanationView({ story, asks = false, at, onJump }: StoryProps) {
  const { now, event, causes, diagnosis } = story;
  return (
    <div className={styles.story} key={event?.id}>
      <SelectionTitle
        title={<NarrationText parts={explanationTitle(story)} />}
        lead={diagnosis === null && event && labels.when(formatClock(event.at), formatCount(event.id + 1))}
      />
      {asks && <ModelCheckerButton story={story} />}
      {diagnosis && <Absent absence={diagnosis} now={now} />}
      {event && (
        <>
          <CausalChain causes={causes} title={diagnosis ? originOf(story) : ''} at={at} onJump={onJump} />
          <FiredRuleCards row={event} />
          <Consequences explanation={story} now={now} at={at} onJump={onJump} />
        </>
      )}
    </div>
  );
}

interface AbsentProps {
  readonly absence: NonNullable<Explanation['diagnosis']>;
  /** The moment that it is true of. */
  readonly now: Micros;
}

/** Why something has not happened: what is missing, and of which servers. The title says what. */
function Absent({ absence, now }: AbsentProps) {
  const { sentences, lines } = absenceText(absence, now);
  const title = absence.kind === 'noAnswer' ? labels.noAnswer : 'safety' in absence ? labels.at : labels.whyNot;
  return (
    <PanelSection title={absence.kind === 'stale' ? labels.stale : title(formatClock(now))}>
      {sentences.map((sentence, i) => (
        <p key={i} className={styles.missing}>
          <NarrationText parts={sentence} bullets />
        </p>
      ))}
      {lines.length > 0 && (
        <ul className={styles.waits}>
          {lines.map(({ servers, text }) => (
            <li key={plainText(text)}>
              {servers.map((server) => (
                <LineButton key={server} onClick={() => actions.select({ kind: 'server', server })}>
                  <b className={styles.token}>{sidePanelText.server(server)}</b>
                </LineButton>
              ))}
              <span>
                <NarrationText parts={text} bullets />
              </span>
            </li>
          ))}
        </ul>
      )}
    </PanelSection>
  );
}

function originOf({ query, diagnosis }: Explanation): string {
  if (query.about === 'leader') return labels.lastElection;
  return /compacted|stale|noAnswer/.test(diagnosis?.kind ?? '') ? labels.history : labels.origin;
}

interface AsideProps {
  readonly text: string;
  readonly question?: ExplanationQuery;
  readonly action: string;
  readonly onAct: () => void;
}

const Aside = ({ text, question, action, onAct }: AsideProps) => (
  <div className={styles.aside}>
    <span>
      {text} {question && <b>{<NarrationText parts={whyQuestionText(question)} />}</b>}
    </span>
    <Button onClick={onAct}>{action}</Button>
  </div>
);

function nothingAbout(selection: Selection, about: ExplanationQuery | typeof LATEST_KEY_EVENT): string {
  if (about === LATEST_KEY_EVENT) return labels.nothing;
  return selection.kind === 'event' || selection.kind === 'message' ? labels.gone[selection.kind] : labels.unknown;
}

/** The last answer stands until the next one is there. */
function useLast<T>(value: T | undefined): T | undefined {
  const [last, setLast] = useState(value);
  if (value !== undefined && value !== last) setLast(value);
  return value ?? last;
}

/** Whether pointer or focus is inside: what is read there must not change under the reader while the run plays. */
function useHeld() {
  const [pointed, setPointed] = useState(false);
  const [focused, setFocused] = useState(false);
  const handlers = {
    onPointerEnter: ({ pointerType }: PointerEvent) => setPointed(pointerType === 'mouse'),
    onPointerLeave: () => setPointed(false),
    onFocus: () => setFocused(true),
    onBlur: ({ currentTarget, relatedTarget }: FocusEvent<HTMLElement>) =>
      setFocused(currentTarget.contains(relatedTarget)),
  };
  return { held: pointed || focused, handlers };
}
