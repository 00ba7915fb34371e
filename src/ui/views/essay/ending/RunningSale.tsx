import { type ReactNode, useRef } from 'react';
import { useStore } from 'zustand';
import { Markup } from '../Markup.tsx';
import { prefersReducedMotion } from '../reduced-motion.ts';
import type { SalePlayback } from './playback.ts';
import { SaleLists } from './SaleLists.tsx';
import { SaleNetwork } from './SaleNetwork.tsx';
import { challengeText, describeSale, LOAD_FAILURE, newsText, salesText, situationText } from './text.ts';
import { useSaleClock } from './use-sale-clock.ts';

const PLAY_LABELS = { notStarted: 'Start', failed: 'Start', playing: 'Pause', paused: 'Play' };

/** Three servers that follow all six rules, and sell seats while the reader crashes and isolates them. */
export function RunningSale({ playback }: { readonly playback: SalePlayback }): ReactNode {
  const frame = useStore(playback.store, (state) => state.frame);
  const phase = useStore(playback.store, (state) => state.phase);
  const link = useStore(playback.store, (state) => state.link);
  const root = useRef<HTMLDivElement>(null);
  useSaleClock(playback, root);
  const hasStarted = phase === 'playing' || phase === 'paused';
  const isLoading = frame === playback.store.getInitialState().frame;
  function togglePlay(): void {
    if (!hasStarted)
      root.current!.scrollIntoView({ block: 'nearest', behavior: prefersReducedMotion() ? 'instant' : 'smooth' });
    playback.togglePlay();
  }
  return (
    <div>
      <div
        ref={root}
        className="running frame"
        role="group"
        aria-label="Your Raft, running"
        data-started={hasStarted || undefined}
      >
        <div className="banner">
          <p>
            <b>{hasStarted ? salesText(frame) : 'Your Raft is ready to run'}</b>{' '}
            {hasStarted && <span>{isLoading ? 'Starting…' : challengeText(frame)}</span>}
          </p>
          <button type="button" className={phase === 'playing' ? undefined : 'primary'} onClick={togglePlay}>
            {PLAY_LABELS[phase]}
          </button>
        </div>
        <div className="running-picture" role="img" aria-label={describeSale(frame)} translate="no">
          <SaleNetwork frame={frame} playback={playback} />
          <SaleLists frame={frame} />
        </div>
        <p className="running-status" role="status" aria-atomic="false">
          <Markup text={phase === 'failed' ? LOAD_FAILURE : situationText(frame)} />{' '}
          {frame.news && <Markup text={newsText(frame.news)} />}
        </p>
        <div className="running-faults">
          {frame.servers.map(({ id, isDown, isIsolated }) => (
            <div key={id}>
              <button type="button" data-active={isDown || undefined} onClick={() => playback.toggleFault(id, 'crash')}>
                {`${isDown ? 'Restart' : 'Crash'} S${id}`}
              </button>
              <button
                type="button"
                data-active={isIsolated || undefined}
                onClick={() => playback.toggleFault(id, 'isolation')}
              >
                {`${isIsolated ? 'Reconnect' : 'Isolate'} S${id}`}
              </button>
            </div>
          ))}
        </div>
      </div>
      <a className="running-link" href={`./${link}`}>
        Open this cluster in the Playground
      </a>
    </div>
  );
}
