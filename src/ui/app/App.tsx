import { Activity, Component, lazy, type ReactNode, Suspense, useEffect, useRef } from 'react';
import { afterFirstPaint } from '../components/loading/first-paint.ts';
import { Button, trackLastFocus, trackPassiveFocus } from '../kit/controls/index.ts';
import { TermPatterns } from '../kit/glyphs/index.ts';
import { useStore, type State } from '../store/index.ts';
import { watchFileDrops } from '../views/editor/file-import.tsx';
import styles from './App.module.css';
import { findFirstControl, focusPlay } from './frame/first-control.ts';
import { Frame, LoadingPlaceholder } from './frame/Frame.tsx';
import { LiveRegions } from './frame/Notices.tsx';
import { RunLayout } from './run/RunLayout.tsx';
import { appText } from './text.ts';

const loadDialogs = () => import('./Dialogs.tsx').then(({ Dialogs }) => ({ default: Dialogs }));
/** The first picture needs none; right after it they come, since who opens one may type at once. */
const Dialogs = lazy(loadDialogs);

const LessonFrame = lazy(() =>
  import('./lesson/LessonLayout.tsx').then(({ LessonLayout: LessonFrame }) => ({ default: LessonFrame })),
);

/** Within somebody else's page: another layout of the same run. */
const Embed = lazy(() => import('./embed/EmbedLayout.tsx').then(({ EmbedLayout: Embed }) => ({ default: Embed })));

/** In front of a class. */
const Presentation = lazy(() =>
  import('./projector/ProjectorLayout.tsx').then(({ ProjectorLayout: Presentation }) => ({ default: Presentation })),
);

/** Pages that lie over the run. */
const pages = {
  library: lazy(() =>
    import('../views/library/ScenarioLibrary.tsx').then(({ ScenarioLibrary: Library }) => ({ default: Library })),
  ),
  lessons: lazy(() =>
    import('../views/lesson-catalog/LessonCatalog.tsx').then(({ LessonCatalog: Lessons }) => ({ default: Lessons })),
  ),
  quiz: lazy(() => import('../views/quiz/Quiz.tsx').then(({ Quiz }) => ({ default: Quiz }))),
  experiment: lazy(() =>
    import('../views/experiment/Experiment.tsx').then(({ Experiment }) => ({ default: Experiment })),
  ),
  setLogs: lazy(() =>
    import('../views/log-editor/LogEditor.tsx').then(({ LogEditor: SetLogs }) => ({ default: SetLogs })),
  ),
  asking: lazy(() =>
    import('../views/model-checker/ModelCheckerPage.tsx').then(({ ModelCheckerPage: Asking }) => ({ default: Asking })),
  ),
  game: lazy(() => import('../views/model-checker/game/Game.tsx').then(({ Game }) => ({ default: Game }))),
  editor: lazy(() =>
    import('../views/editor/ScenarioEditor.tsx').then(({ ScenarioEditor: Editor }) => ({ default: Editor })),
  ),
};

/** What a scenario tells a class is told in the presentation alone. */
const selectShowsLesson = ({ lesson, presenting }: State) => lesson !== null && !(presenting && lesson.ofScenario);

export function App() {
  useEffect(trackPassiveFocus, []);
  return (
    <>
      <TermPatterns />
      {useStore((state) => state.embedded) ? (
        <Suspense>
          <Embed />
        </Suspense>
      ) : (
        <Page />
      )}
      <LiveRegions />
    </>
  );
}

function Page() {
  useEffect(watchFileDrops, []);
  useEffect(() => {
    void afterFirstPaint()
      .then(loadDialogs)
      .catch(() => undefined);
  }, []);
  const presenting = useStore((state) => state.presenting);
  const dialog = useStore((state) => state.dialog);
  return (
    <>
      <Suspense>{presenting && <Presentation />}</Suspense>
      {/* Behind the presentation it rests, and stays as it was left. */}
      <Activity mode={presenting ? 'hidden' : 'visible'}>
        <Workspace />
      </Activity>
      <Suspense>{dialog !== 'none' && <Dialogs dialog={dialog} />}</Suspense>
    </>
  );
}

function Workspace() {
  useFirstFocus();
  const page = useStore((state) => state.page);
  const Over = page === 'run' ? null : pages[page];
  return (
    <>
      <a href="#transport" className={styles.skip} onClick={skip}>
        {appText.skip}
      </a>
      {useStore(selectShowsLesson) ? (
        // Not the page meanwhile: its headline and its panel may tell what the lesson is about to ask.
        <Suspense
          fallback={
            <Frame headline={null} main={{}}>
              <LoadingPlaceholder />
            </Frame>
          }
        >
          <LessonFrame />
        </Suspense>
      ) : (
        <RunLayout />
      )}
      <Suspense>{Over && <Over />}</Suspense>
    </>
  );
}

/** The address says which run to open: a jump must not change it. */
function skip(event: { preventDefault(): void }): void {
  event.preventDefault();
  focusPlay();
}

/** With reduced motion the page opens paused, and Play has the focus, unless the reader has put it somewhere already. */
function useFirstFocus(): void {
  useEffect(() => trackLastFocus(findFirstControl), []);
  const waiting = useStore((state) => state.phase === 'ready' && state.reducedMotion && state.clock === 0);
  useEffect(() => {
    if (waiting && document.activeElement === document.body) focusPlay();
  }, [waiting]);
  // Whoever has started a run goes on with Space, not with the button that led to it.
  const visits = useStore((state) => state.visits);
  const isFree = useStore((state) => state.page === 'run' && state.dialog === 'none');
  const visited = useRef(0);
  useEffect(() => {
    if (!isFree || visited.current === visits) return;
    visited.current = visits;
    focusPlay();
  }, [visits, isFree]);
}

/** A mistake in a view is no reason for an empty page: the run lives in the store and in storage. */
export class ErrorBoundary extends Component<{ readonly children: ReactNode }, { readonly broken: boolean }> {
  override state = { broken: false };

  static getDerivedStateFromError() {
    return { broken: true };
  }

  override render() {
    if (!this.state.broken) return this.props.children;
    return (
      <main className={styles.broken} role="alert">
        <h1>{appText.broken}</h1>
        <p>{appText.brokenAdvice}</p>
        <Button look="primary" onClick={() => window.location.reload()}>
          {appText.reload}
        </Button>
      </main>
    );
  }
}
