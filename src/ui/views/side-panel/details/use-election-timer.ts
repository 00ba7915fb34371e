import { useEffect, useState } from 'react';
import { live, useStore } from '../../../store/index.ts';

/**
 * Returns the remaining time and the duration of a server's timer in microseconds, or null if it isn't running. The
 * value updates with the displayed clock: a few times a second during playback, and immediately after a step.
 * `live.timers` holds two numbers per server, starting with S1: the time the timer was set, and its deadline.
 */
export function useElectionTimer(server: number): { readonly timeLeft: number; readonly duration: number } | null {
  const clock = useStore((state) => state.clock);
  const servers = useStore((state) => state.servers);
  const [timer, setTimer] = useState({ timeLeft: Number.NaN, duration: Number.NaN });
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      const [setAt = Number.NaN, deadline = Number.NaN] = live.timers.slice(2 * (server - 1), 2 * server);
      setTimer({ timeLeft: Math.max(0, deadline - live.playhead), duration: deadline - setAt });
    });
    return () => cancelAnimationFrame(frame);
  }, [clock, servers, server]);
  return Number.isNaN(timer.duration) ? null : timer;
}
