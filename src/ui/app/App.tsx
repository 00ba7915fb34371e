import { Activity, Component, type ReactNode, useEffect, useRef } from 'react';
import { afterFirstPaint } from '../components/loading/first-paint.ts';
import { Button, trackLastFocus, trackPassiveFocus } from '../kit/controls/index.ts';
import { TermPatterns } from '../kit/glyphs/index.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { useStore, type State } from '../store/index.ts';
import { watchFileDrops } from '../views/editor/file-import.tsx';
import styles from './App.module.css';
import { findFirstControl, focusPlay } from './frame/first-control.ts';
import { Frame, LoadingPlaceholder } from './frame/Frame.tsx';
import { LiveRegions } from './frame/Notices.tsx';
import { RunLayout } from './run/RunLayout.tsx';
import { appText } from './text.ts';

/** Preloaded right after the first paint, because a user who opens a dialog may start typing immediately. */
const Dialogs = lazyComponent(async () => (await import('./Dialogs.tsx')).Dialogs);

const LessonLayout = lazyComponent(async () => (await import('./lesson/LessonLayout.tsx')).LessonLayout);

/** Within somebody else's page: another layout of the same run. */
const EmbedLayout = lazyComponent(async () => (await import('./embed/EmbedLayout.tsx')).EmbedLayout);

/** In front of a class. */
const ProjectorLayout = lazyComponent(async () => (await import('./projector/ProjectorLayout.tsx')).ProjectorLayout);

/** Pages that lie over the run. */
const pages = {
  library: lazyComponent(async () => (await import('../views/library/ScenarioLibrary.tsx')).ScenarioLibrary),
  lessons: lazyComponent(async () => (await import('../views/lesson-catalog/LessonCatalog.tsx')).LessonCatalog),
  quiz: lazyComponent(async () => (await import('../views/quiz/Quiz.tsx')).Quiz),
  experiment: lazyComponent(async () => (await import('../views/experiment/Experiment.tsx')).Experiment),
  logEditor: lazyComponent(async () => (await import('../views/log-editor/LogEditor.tsx')).LogEditor),
  modelChecker: lazyComponent(
    async () => (await import('../views/model-checker/ModelCheckerPage.tsx')).ModelCheckerPage,
  ),
  game: lazyComponent(async () => (await import('../views/model-checker/game/Game.tsx')).Game),
  editor: lazyComponent(async () => (await import('../views/editor/ScenarioEditor.tsx')).ScenarioEditor),
};

/** What a scenario tells a class is told in the presentation alone. */
const selectShowsLesson = ({ lesson, presenting }: State) => lesson !== null && !(presenting && lesson.fromScenario);

export function App() {
  useEffect(trackPassiveFocus, []);
  return (
    <>
      <TermPatterns />
      {useStore((state) => state.embedded) ? <EmbedLayout /> : <Page />}
      <LiveRegions />
    </>
  );
}

function Page() {
  useEffect(watchFileDrops, []);
  useEffect(() => void afterFirstPaint().then(Dialogs.preload), []);
  const presenting = useStore((state) => state.presenting);
  const dialog = useStore((state) => state.dialog);
  return (
    <>
      {presenting && <ProjectorLayout />}
      {/* Behind the presentation it rests, and stays as it was left. */}
      <Activity mode={presenting ? 'hidden' : 'visible'}>
        <Workspace />
      </Activity>
      {dialog !== 'none' && <Dialogs dialog={dialog} />}
    </>
  );
}

function Workspace() {
  useFirstFocus();
  const page = useStore((state) => state.page);
  const Over = page === 'run' ? null : pages[page];
  return (
    <>
      <a href="#transport" className={styles.skip} onClick={skipToTransport}>
        {appText.skip}
      </a>
      {useStore(selectShowsLesson) ? (
        // Not the page meanwhile: its headline and its panel may tell what the lesson is about to ask.
        <LessonLayout
          fallback={
            <Frame headline={null} main={{}}>
              <LoadingPlaceholder />
            </Frame>
          }
        />
      ) : (
        <RunLayout />
      )}
      {Over && <Over />}
    </>
  );
}

/** The address says which run to open: a jump must not change it. */
function skipToTransport(event: { preventDefault(): void }): void {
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
  const visits = useStore((state) => state.runsOpened);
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
