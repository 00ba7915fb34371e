import { isJoinLink } from './early.ts';
import '../kit/tokens.css';
import '../kit/base.css';
import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { start } from '../store/index.ts';
import { afterFirstPaint } from '../components/loading/first-paint.ts';
import { App, ErrorBoundary } from './App.tsx';

const root = createRoot(document.getElementById('root')!);
const show = (page: ReactNode) => root.render(<ErrorBoundary>{page}</ErrorBoundary>);

// A student's poll page replaces the whole app, so the page reloads to switch between them.
const isJoinPage = isJoinLink();
window.addEventListener('hashchange', (event) => {
  if (isJoinLink() === isJoinPage) return;
  event.stopImmediatePropagation();
  window.location.reload();
});

if (isJoinPage) {
  const JoinPage = lazyComponent(async () => (await import('../views/join/JoinPage.tsx')).JoinPage);
  show(<JoinPage />);
} else startApp();

function startApp(): void {
  // The speaker notes window loads this same page, with `?speaker=` and the name of its presentation.
  const presentationName = /[?&]speaker=(\w*)/.exec(window.location.search)?.[1];
  if (presentationName === undefined) {
    show(<App />);
    start();
  } else
    void import('../views/notes-window/NotesWindow.tsx').then(({ connectNotesWindow }) =>
      show(connectNotesWindow(presentationName)),
    );

  // Load the print code in advance, because the browser's Print command doesn't wait for an import.
  void afterFirstPaint()
    .then(() => import('../views/print/print-job.tsx'))
    .then(({ prepareBrowserPrint }) => prepareBrowserPrint())
    .catch(() => undefined);

  // Skip the service worker in development, where files keep changing, and in the single-file build, which needs no
  // cache.
  if (import.meta.env.PROD && !import.meta.env['VITE_SINGLE'])
    void afterFirstPaint()
      .then(() => import('./offline.ts'))
      .then(({ registerServiceWorker }) => registerServiceWorker())
      .catch(() => undefined);
}
