import { useMemo, useState, type FocusEvent, type PointerEvent } from 'react';
import { questionOf } from '../../../components/questionOf.ts';
import { selectMembersChange } from '../../../components/quorum/names.ts';
import { FiredCards } from '../../../components/rules/FiredCards.tsx';
import { Said } from '../../../components/text/Said.tsx';
import { useAnswer } from '../../../components/useAnswer.ts';
import { Button } from '../../../design/controls/index.ts';
import {
  absenceText,
  explanationTitle,
  formatClock,
  formatCount,
  plain,
  questionText,
} from '../../../narration/index.ts';
import type { EventId, Micros } from '../../../sim/types.ts';
import { actions, useStore, type Explanation, type Question, type Selection } from '../../../store/index.ts';
import { AllRuns, AskAbout } from '../AllRuns.tsx';
import { WhoMustAgree } from '../members/WhoMustAgree.tsx';
import { LineButton, Quiet, Scroll, Section, Title } from '../parts.tsx';
import { shared } from '../words.ts';
import { Chain, Leads } from './Chain.tsx';
import { explain, LATEST } from './explain.ts';
import { Questions } from './Questions.tsx';
import styles from './Why.module.css';

const words = {
  latest: 'Nothing selected. Here is the latest key event:',
  link: 'A link has no story of its own. Here is the latest key event:',
  nothing: 'Nothing has happened yet.',
  unknown: 'Nothing in this run answers that.',
  gone: {
    event: 'This event is not part of the future that is shown.',
    message: 'This message has arrived or is lost.',
  },
  asked: 'You asked:',
  back: 'Back to the selection',
  pinned: 'Walking through the story of:',
  unpin: 'Explain this step',
  when: (clock: string, id: string) => `${clock} s, event ${id}`,
  origin: 'Where it comes from',
  lastElection: 'The last election that was won',
  packed: 'How it came to that',
  /** An answer stands for a while, and the run goes on. */
  whyNot: (clock: string) => `Why not? At ${clock} s:`,
  at: (clock: string) => `At ${clock} s:`,
  noAnswer: (clock: string) => `Why no answer yet? At ${clock} s:`,
  stale: 'Why is this answer stale?',
} as const;

/** Why is it so? The story of the selection, or of what was asked, or else of what happened last. */
export function Why() {
  const selection = useStore((state) => state.selection);
  const asked = useStore((state) => state.question);
  const playing = useStore((state) => state.playing);
  const { held, handlers } = useHeld();
  const about = useMemo(() => asked ?? questionOf(selection) ?? LATEST, [asked, selection]);
  const answer = useLast(useAnswer(explain, about, held && playing && about === LATEST));
  // A click on a step goes there and selects it; the story that the reader walks through stays.
  const [walk, setWalk] = useState<{ story: Explanation; step: EventId } | null>(null);
  const walking = walk !== null && selection.kind === 'event' && selection.event === walk.step ? walk : null;
  const astray = walking !== null && walking.step !== walking.story.event?.id;
  const story = walking?.story ?? answer;
  const membersChange = useStore(selectMembersChange);
  return (
    <Scroll className={styles.panel} {...handlers}>
      {astray ? (
        <Aside text={words.pinned} action={words.unpin} onAct={() => setWalk(null)} />
      ) : asked !== null ? (
        <Aside text={words.asked} question={asked} action={words.back} onAct={() => actions.askWhy(null)} />
      ) : (
        about === LATEST && story && <Quiet size="lead">{selection.kind === 'link' ? words.link : words.latest}</Quiet>
      )}
      {story ? (
        <Story
          story={story}
          asks
          at={astray ? walking.step : -1}
          onJump={(step) => {
            setWalk({ story, step });
            actions.seekEvent(step);
          }}
        />
      ) : (
        story === null && <Quiet size="lead">{nothingAbout(selection, about)}</Quiet>
      )}
      {membersChange && story?.decision && <WhoMustAgree decision={story.decision} isPart isDone />}
      <Questions asked={asked} absence={story?.absence ?? null} />
      <AllRuns />
    </Scroll>
  );
}

interface StoryProps {
  /** It offers the question about all runs that goes with it. */
  readonly asks?: boolean;
  readonly story: Explanation;
  readonly at: EventId;
  readonly onJump: (event: EventId) => void;
}
export function Story({ story, asks = false, at, onJump }: StoryProps) {
  const { now, event, causes, absence } = story;
  return (
    <div className={styles.story} key={event?.id}>
      <Title
        title={<Said parts={explanationTitle(story)} />}
        lead={absence === null && event && words.when(formatClock(event.at), formatCount(event.id + 1))}
      />
      {asks && <AskAbout story={story} />}
      {absence && <Absent absence={absence} now={now} />}
      {event && (
        <>
          <Chain causes={causes} title={absence ? originOf(story) : ''} at={at} onJump={onJump} />
          <FiredCards row={event} />
          <Leads explanation={story} now={now} at={at} onJump={onJump} />
        </>
      )}
    </div>
  );
}

interface AbsentProps {
  readonly absence: NonNullable<Explanation['absence']>;
  /** The moment that it is true of. */
  readonly now: Micros;
}

/** Why something has not happened: what is missing, and of which servers. The title says what. */
function Absent({ absence, now }: AbsentProps) {
  const { sentences, lines } = absenceText(absence, now);
  const title = absence.kind === 'noAnswer' ? words.noAnswer : 'safety' in absence ? words.at : words.whyNot;
  return (
    <Section title={absence.kind === 'stale' ? words.stale : title(formatClock(now))}>
      {sentences.map((sentence, i) => (
        <p key={i} className={styles.missing}>
          <Said parts={sentence} bullets />
        </p>
      ))}
      {lines.length > 0 && (
        <ul className={styles.waits}>
          {lines.map(({ servers, text }) => (
            <li key={plain(text)}>
              {servers.map((server) => (
                <LineButton key={server} onClick={() => actions.select({ kind: 'server', server })}>
                  <b className={styles.token}>{shared.server(server)}</b>
                </LineButton>
              ))}
              <span>
                <Said parts={text} bullets />
              </span>
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}

function originOf({ question, absence }: Explanation): string {
  if (question.about === 'leader') return words.lastElection;
  return /packed|stale|noAnswer/.test(absence?.kind ?? '') ? words.packed : words.origin;
}

interface AsideProps {
  readonly text: string;
  readonly question?: Question;
  readonly action: string;
  readonly onAct: () => void;
}

const Aside = ({ text, question, action, onAct }: AsideProps) => (
  <div className={styles.aside}>
    <span>
      {text} {question && <b>{<Said parts={questionText(question)} />}</b>}
    </span>
    <Button onClick={onAct}>{action}</Button>
  </div>
);

function nothingAbout(selection: Selection, about: Question | typeof LATEST): string {
  if (about === LATEST) return words.nothing;
  return selection.kind === 'event' || selection.kind === 'message' ? words.gone[selection.kind] : words.unknown;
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
