import { useEffect, useState } from 'react';
import { onAnimationFrame } from '../../../kit/animation-loop.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { live, type MessageInFlight, type State } from '../../../store/index.ts';

/** How messages are drawn, from the slowest playback to the fastest. The last mode also omits successful AppendEntries replies. */
export type MessageDisplayMode = 'clickableGlyphs' | 'movingGlyphs' | 'lines' | 'linesWithoutHeartbeats';

/** Up to this speed, a message's button lasts long enough to be used. */
const MAX_CLICKABLE_SPEED = 0.1;
/** A message that takes fewer real milliseconds than this, about three frames, would only flicker. */
const MIN_TRAVEL_TIME_MS = 50;

export const selectMessageDisplayMode = ({ playing, speed, network: { settings } }: State): MessageDisplayMode => {
  if (!playing || speed <= MAX_CLICKABLE_SPEED) return 'clickableGlyphs';
  if (speed > 50) return 'linesWithoutHeartbeats';
  // The average in real time. The settings are in microseconds.
  const travelTimeMs = (settings.latency + settings.jitter / 2) / 1000 / speed;
  return speed > 20 || travelTimeMs < MIN_TRAVEL_TIME_MS ? 'lines' : 'movingGlyphs';
};

/** Returns the current time while paused, and NaN during playback. */
export const selectPausedTime = ({ playing, clock }: State): number => (playing ? Number.NaN : clock);

/** Role changes aren't animated above 4x, because one animation would still be running when the next starts. */
export const selectAnimatesRoles = ({ playing, speed }: State): boolean => !playing || speed <= 4;

/** The real milliseconds between updates when messages are drawn as lines. A slow rate avoids flicker. */
const LINES_INTERVAL = 250;

/** Returns the messages to draw. They update on every frame, or four times a second if they are drawn as lines. */
export function useVisibleMessages(displayMode: MessageDisplayMode): readonly MessageInFlight[] {
  const { messagesInFlight: storeMessages, jumpCount } = useStoreFields('messagesInFlight', 'jumpCount');
  const [visibleMessages, setVisibleMessages] = useState(storeMessages);
  const drawsLines = displayMode === 'lines' || displayMode === 'linesWithoutHeartbeats';
  // Update immediately after a jump in time, so that the old messages are never drawn with the new state.
  const [seenJumps, setSeenJumps] = useState(jumpCount);
  if (jumpCount !== seenJumps) {
    setSeenJumps(jumpCount);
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
  return displayMode === 'linesWithoutHeartbeats'
    ? visibleMessages.filter(({ kind }) => kind !== 'heartbeat' && kind !== 'stored')
    : visibleMessages;
}
