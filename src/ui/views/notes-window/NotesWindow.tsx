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

/** The window beside the presentation of that name, for which it asks until it is closed. */
export function connectNotesWindow(presentation: string): ReactNode {
  const line = isPresentationName(presentation) ? openPresentationChannel(presentation) : null;
  if (line === null)
    return (
      <main>
        <h1>{notesWindowText.title}</h1>
        <p role="alert">{notesWindowText.broken}</p>
      </main>
    );
  const speaking = createNotesConnection(line, () => performance.now());
  window.setInterval(speaking.tick, POLL_INTERVAL_MS);
  window.addEventListener('pagehide', speaking.leave);
  return <NotesWindow speaking={speaking} />;
}

/** What the lecturer sees and the presentation does not: notes, the next step, clocks, the hands; and the presentation's remote control. */
function NotesWindow({ speaking }: { readonly speaking: NotesConnection }) {
  const { presentation, note } = useSyncExternalStore(speaking.onChange, speaking.getState);
  useEffect(() => {
    document.title = notesWindowText.documentTitle(note?.title ?? '');
  }, [note?.title]);
  const theme = note?.theme ?? 'system';
  useEffect(() => {
    const { dataset } = document.documentElement;
    if (theme === 'system') delete dataset['theme'];
    else dataset['theme'] = theme;
  }, [theme]);
  useClicker(speaking);
  return (
    <main className={styles.speaker} data-presentation={presentation}>
      {presentation !== 'open' && (
        <p className={styles.told} role="status">
          {presentation === 'closed' ? notesWindowText.closed : notesWindowText.waiting}
        </p>
      )}
      {note ? (
        <Notes note={note} speaking={speaking} open={presentation === 'open'} />
      ) : (
        <h1>{notesWindowText.title}</h1>
      )}
    </main>
  );
}

interface Props {
  readonly note: SpeakerNotes;
  readonly speaking: NotesConnection;
  /** The presentation is there and does what it is asked. */
  readonly open: boolean;
}

function Notes({ note, speaking, open }: Props) {
  const { title, step, of, text, phase, own, teacher, next, nextAsks, question, seen } = note;
  const { headline, support, clock, blank } = note;
  return (
    <>
      <header className={styles.head}>
        <h1>
          <SubscriptText text={title || notesWindowText.title} />
        </h1>
        <p>{notesWindowText.step(step, of)}</p>
        <Clocks note={note} speaking={speaking} open={open} />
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
          {own !== '' && (
            <section className={styles.own} aria-label={notesWindowText.notes}>
              <h2>{notesWindowText.notes}</h2>
              <p>
                <SubscriptText text={own} />
              </p>
            </section>
          )}
          {(next !== '' || nextAsks !== '') && (
            <section className={styles.next} aria-label={notesWindowText.next}>
              <h2>{notesWindowText.next}</h2>
              {next !== '' && next !== nextAsks && (
                <p>
                  <SubscriptText text={next} />
                </p>
              )}
              {nextAsks !== '' && (
                <p>
                  <SubscriptText text={notesWindowText.asks(nextAsks)} />
                </p>
              )}
            </section>
          )}
          {teacher !== '' && (
            <section className={styles.next} aria-label={notesWindowText.teacher}>
              <h2>{notesWindowText.teacher}</h2>
              <p>
                <SubscriptText text={teacher} />
              </p>
            </section>
          )}
        </div>
        <div>
          {question && <QuestionNotes {...{ question, seen, phase, speaking, open }} />}
          <section className={styles.card} aria-label={notesWindowText.presentation}>
            <h2>{notesWindowText.presentation}</h2>
            <p>
              <b>
                <SubscriptText text={headline} />
              </b>{' '}
              <SubscriptText text={support} />
            </p>
            <p>{blank ? notesWindowText.blank : clock}</p>
          </section>
        </div>
      </div>
      <nav className={styles.remote} aria-label={notesWindowText.remote}>
        <Button unavailable={!open} onClick={() => speaking.sendCommand('previous')}>
          {phase === 'free' ? notesWindowText.previousKey : notesWindowText.previous}
        </Button>
        <Button look="primary" unavailable={!open} onClick={() => speaking.sendCommand('next')}>
          {phase === 'free'
            ? notesWindowText.nextKey
            : phase === 'ended'
              ? notesWindowText.nextLesson
              : notesWindowText.forward}
        </Button>
        <Button aria-pressed={blank} unavailable={!open} onClick={() => speaking.sendCommand('blank')}>
          {blank ? notesWindowText.show : notesWindowText.hide}
        </Button>
        <Button unavailable={!open} onClick={() => speaking.sendCommand('code')}>
          {notesWindowText.code}
        </Button>
      </nav>
    </>
  );
}

/** The time of day, and for how long has been spoken: the presentation keeps it, so it outlives this window. */
function Clocks({ note: { talk }, speaking, open }: Props) {
  const now = useNow();
  const { since, before } = talk;
  const next = since === null ? 'start' : 'stop';
  return (
    <section className={styles.clocks} aria-label={notesWindowText.clocks}>
      <p>
        {notesWindowText.time} <b>{notesWindowText.hour(new Date(now))}</b>
      </p>
      <p>
        {notesWindowText.talk} <b>{notesWindowText.elapsed(before + (since === null ? 0 : now - since))}</b>
      </p>
      <Button
        look={next === 'start' ? 'primary' : 'plain'}
        unavailable={!open}
        onClick={() => speaking.sendCommand(next)}
      >
        {notesWindowText[next]}
      </Button>
      <Button unavailable={!open} onClick={() => speaking.sendCommand('reset')}>
        {notesWindowText.reset}
      </Button>
    </section>
  );
}

/** Twice a second, so that no second is skipped. */
function useNow(): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = window.setInterval(() => setNow(Date.now()), 500);
    return () => clearInterval(timer);
  }, []);
  return now;
}

const CLICKS: Readonly<Record<string, 'next' | 'previous' | 'blank'>> = {
  PageDown: 'next',
  PageUp: 'previous',
  '.': 'blank',
};

/** A clicker sends its keys to the window that has the focus: to this one as well as to the presentation. */
function useClicker(speaking: NotesConnection): void {
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const act = CLICKS[event.key];
      if (act === undefined || event.repeat || (event.target instanceof Element && event.target.closest('input')))
        return;
      event.preventDefault();
      speaking.sendCommand(act);
    };
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, [speaking]);
}
