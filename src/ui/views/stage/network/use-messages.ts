import { useEffect, useState } from 'react';
import { onAnimationFrame } from '../../../kit/animation-loop.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { live, type MessageInFlight, type State } from '../../../store/index.ts';

/**
 * How messages are drawn at the current speed.
 * - reachable: slow enough to click
 * - flights: slow enough to follow
 * - lines: too fast to follow, so they are lines without glyphs
 * - votes: like `lines`, but without heartbeats and successful AppendEntries replies
 */
export type StagePace = 'reachable' | 'flights' | 'lines' | 'votes';

/** Up to this speed, a message's button lasts long enough to be used. */
const MAX_REACHABLE_SPEED = 0.1;
/** A flight that takes fewer real milliseconds than this, about three frames, would only flicker. */
const SHORTEST_FLIGHT = 50;

export const selectStagePace = ({ playing, speed, network: { dials } }: State): StagePace => {
  if (!playing || speed <= MAX_REACHABLE_SPEED) return 'reachable';
  if (speed > 50) return 'votes';
  // The average flight in real milliseconds. `dials` holds the run's settings, in microseconds.
  const flightDuration = (dials.latency + dials.jitter / 2) / 1000 / speed;
  return speed > 20 || flightDuration < SHORTEST_FLIGHT ? 'lines' : 'flights';
};

/** Returns the current time while paused, and NaN during playback. */
export const selectPausedTime = ({ playing, clock }: State): number => (playing ? Number.NaN : clock);

/** Role changes aren't animated above 4x, because one animation would still be running when the next starts. */
export const selectAnimatesRoles = ({ playing, speed }: State): boolean => !playing || speed <= 4;

/** The real milliseconds between updates when messages are drawn as lines. A slow rate avoids flicker. */
const LINES_INTERVAL = 250;

/** Returns the messages to draw. They update on every frame, or four times a second if they are drawn as lines. */
export function useVisibleMessages(pace: StagePace): readonly MessageInFlight[] {
  // `jumps` increases with every jump to another time, branch or run.
  const { messages: storeMessages, jumps } = useStoreFields('messages', 'jumps');
  const [visibleMessages, setVisibleMessages] = useState(storeMessages);
  const drawsLines = pace === 'lines' || pace === 'votes';
  // Update immediately after a jump in time, so that the old messages are never drawn with the new state.
  const [seenJumps, setSeenJumps] = useState(jumps);
  if (jumps !== seenJumps) {
    setSeenJumps(jumps);
    setVisibleMessages(storeMessages);
  }

  useEffect(() => {
    if (drawsLines) return;
    return onAnimationFrame(() => {
      setVisibleMessages(live.messages);
      return live.playing;
    });
  }, [drawsLines, storeMessages]);

  useEffect(() => {
    if (!drawsLines) return;
    const refresh = () => setVisibleMessages(live.messages);
    const initialTimer = setTimeout(refresh);
    const timer = setInterval(refresh, LINES_INTERVAL);
    return () => {
      clearTimeout(initialTimer);
      clearInterval(timer);
    };
  }, [drawsLines]);

  // 'stored' is a successful AppendEntries reply.
  return pace === 'votes'
    ? visibleMessages.filter(({ kind }) => kind !== 'heartbeat' && kind !== 'stored')
    : visibleMessages;
}
