import { type ReactNode, useEffect, useState, useSyncExternalStore } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { isPresentationName, openPresentationChannel } from '../../store/presentation/channel.ts';
import type { SpeakerNotes } from '../../store/presentation/messages.ts';
import {
  POLL_INTERVAL_MS,
  createNotesConnection,
  type NotesConnection,
} from '../../store/presentation/notes-connection.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { QuestionNotes } from './QuestionNotes.tsx';
import styles from './NotesWindow.module.css';
import { notesWindowText } from './text.ts';

/**
 * Connects to the named presentation and returns the speaker notes. The window polls the presentation until it is
 * closed.
 */
export function connectNotesWindow(presentation: string): ReactNode {
  const channel = isPresentationName(presentation) ? openPresentationChannel(presentation) : null;
  if (channel === null)
    return (
      <main>
        <h1>{notesWindowText.title}</h1>
        <p role="alert">{notesWindowText.broken}</p>
      </main>
    );
  const connection = createNotesConnection(channel, () => performance.now());
  window.setInterval(connection.tick, POLL_INTERVAL_MS);
  window.addEventListener('pagehide', connection.leave);
  return <NotesWindow connection={connection} />;
}

/**
 * The speaker's private view: notes, the next step, clocks and poll counts, plus remote controls for the presentation.
 */
function NotesWindow({ connection }: { readonly connection: NotesConnection }) {
  const { presentation, note } = useSyncExternalStore(connection.onChange, connection.getState);
  useEffect(() => {
    document.title = notesWindowText.documentTitle(note?.title ?? '');
  }, [note?.title]);
  const theme = note?.theme ?? 'system';
  useEffect(() => {
    const { dataset } = document.documentElement;
    if (theme === 'system') delete dataset['theme'];
    else dataset['theme'] = theme;
  }, [theme]);
  useClicker(connection);
  return (
    <main className={styles.speaker} data-presentation={presentation}>
      {presentation !== 'open' && (
        <p className={styles.notice} role="status">
          {presentation === 'closed' ? notesWindowText.closed : notesWindowText.waiting}
        </p>
      )}
      {note ? (
        <Notes note={note} connection={connection} isConnected={presentation === 'open'} />
      ) : (
        <h1>{notesWindowText.title}</h1>
      )}
    </main>
  );
}

interface Props {
  readonly note: SpeakerNotes;
  readonly connection: NotesConnection;
  /** Whether the presentation is open and accepts commands. */
  readonly isConnected: boolean;
}

function Notes({ note, connection, isConnected }: Props) {
  const {
    title,
    step,
    of: stepCount,
    text,
    phase,
    own: stepNotes,
    teacher: teacherNotes,
    next: nextStepText,
    nextAsks: nextQuestion,
    question,
    seen: observation,
  } = note;
  // In the `free` phase, no lesson is open, and the remote's buttons move between key events.
  const { headline, support: subtitle, clock, blank: isBlank } = note;
  return (
    <>
      <header className={styles.head}>
        <h1>
          <SubscriptText text={title || notesWindowText.title} />
        </h1>
        <p>{notesWindowText.step(step, stepCount)}</p>
        <Clocks note={note} connection={connection} isConnected={isConnected} />
      </header>
      <div className={styles.columns}>
        <div>
          <section aria-label={notesWindowText.now}>
            <h2>{notesWindowText.now}</h2>
            <p>
              <SubscriptText text={text || headline} />
            </p>
            {notesWindowText.phase[phase] !== '' && <p role="status">{notesWindowText.phase[phase]}</p>}
          </section>
          {stepNotes !== '' && (
            <section className={styles.stepNotes} aria-label={notesWindowText.notes}>
              <h2>{notesWindowText.notes}</h2>
              <p>
                <SubscriptText text={stepNotes} />
              </p>
            </section>
          )}
          {(nextStepText !== '' || nextQuestion !== '') && (
            <section className={styles.next} aria-label={notesWindowText.next}>
              <h2>{notesWindowText.next}</h2>
              {nextStepText !== '' && nextStepText !== nextQuestion && (
                <p>
                  <SubscriptText text={nextStepText} />
                </p>
              )}
              {nextQuestion !== '' && (
                <p>
                  <SubscriptText text={notesWindowText.nextQuestion(nextQuestion)} />
                </p>
              )}
            </section>
          )}
          {teacherNotes !== '' && (
            <section className={styles.next} aria-label={notesWindowText.teacher}>
              <h2>{notesWindowText.teacher}</h2>
              <p>
                <SubscriptText text={teacherNotes} />
              </p>
            </section>
          )}
        </div>
        <div>
          {question && <QuestionNotes {...{ question, seen: observation, phase, connection, isConnected }} />}
          <section className={styles.card} aria-label={notesWindowText.presentation}>
            <h2>{notesWindowText.presentation}</h2>
            <p>
              <b>
                <SubscriptText text={headline} />
              </b>{' '}
              <SubscriptText text={subtitle} />
            </p>
            <p>{isBlank ? notesWindowText.blank : clock}</p>
          </section>
        </div>
      </div>
      <nav className={styles.remote} aria-label={notesWindowText.remote}>
        <Button unavailable={!isConnected} onClick={() => connection.sendCommand('previous')}>
          {phase === 'free' ? notesWindowText.previousKey : notesWindowText.previous}
        </Button>
        <Button look="primary" unavailable={!isConnected} onClick={() => connection.sendCommand('next')}>
          {phase === 'free'
            ? notesWindowText.nextKey
            : phase === 'ended'
              ? notesWindowText.nextLesson
              : notesWindowText.forward}
        </Button>
        <Button aria-pressed={isBlank} unavailable={!isConnected} onClick={() => connection.sendCommand('blank')}>
          {isBlank ? notesWindowText.show : notesWindowText.hide}
        </Button>
        <Button unavailable={!isConnected} onClick={() => connection.sendCommand('code')}>
          {notesWindowText.code}
        </Button>
      </nav>
    </>
  );
}

/**
 * The time of day and the talk's elapsed time. The presentation owns the timer, so it keeps running if this window
 * closes.
 */
function Clocks({ note: { talk: talkTimer }, connection, isConnected }: Props) {
  const now = useNow();
  const { since: startedAt, before: earlierElapsedMs } = talkTimer;
  const timerCommand = startedAt === null ? 'start' : 'stop';
  return (
    <section className={styles.clocks} aria-label={notesWindowText.clocks}>
      <p>
        {notesWindowText.time} <b>{notesWindowText.hour(new Date(now))}</b>
      </p>
      <p>
        {notesWindowText.talk}{' '}
        <b>{notesWindowText.elapsed(earlierElapsedMs + (startedAt === null ? 0 : now - startedAt))}</b>
      </p>
      <Button
        look={timerCommand === 'start' ? 'primary' : 'plain'}
        unavailable={!isConnected}
        onClick={() => connection.sendCommand(timerCommand)}
      >
        {notesWindowText[timerCommand]}
      </Button>
      <Button unavailable={!isConnected} onClick={() => connection.sendCommand('reset')}>
        {notesWindowText.reset}
      </Button>
    </section>
  );
}

/** Returns the current time. It updates twice a second, so that the display never skips a second. */
function useNow(): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = window.setInterval(() => setNow(Date.now()), 500);
    return () => clearInterval(timer);
  }, []);
  return now;
}

const CLICKER_KEYS: Readonly<Record<string, 'next' | 'previous' | 'blank'>> = {
  PageDown: 'next',
  PageUp: 'previous',
  '.': 'blank',
};

/** A presentation clicker sends its keys to the focused window, so this window forwards them to the presentation. */
function useClicker(connection: NotesConnection): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const command = CLICKER_KEYS[event.key];
      if (command === undefined || event.repeat || (event.target instanceof Element && event.target.closest('input')))
        return;
      event.preventDefault();
      connection.sendCommand(command);
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [connection]);
}
