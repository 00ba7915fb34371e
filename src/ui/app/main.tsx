import { isJoinLink } from './early.ts';
import '../kit/tokens.css';
import '../kit/base.css';
import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { start } from '../store/index.ts';
import { App, ErrorBoundary } from './App.tsx';
import { startBackgroundLoading } from './background-loading.ts';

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
    startBackgroundLoading();
  } else
    void import('../views/notes-window/NotesWindow.tsx').then(({ connectNotesWindow }) =>
      show(connectNotesWindow(presentationName)),
    );
}
