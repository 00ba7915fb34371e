import { CLIENT_ROW_ID } from '../../geometry/spacetime/rows.ts';
import { formatClock } from '../../../narration/index.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { SECOND } from '../../geometry/time-axis/units.ts';

const seconds = (at: Micros) => `${formatClock(at)} s`;

export const spaceTimeText = {
  diagram: 'Space-time diagram',
  grid: 'Events by server and time',
  title: (event: string) => `Space-time: ${event}`,
  subtitle: 'Time runs from left to right. Each slanted line is a message.',
  collapseHeartbeats: 'Collapse heartbeats',
  zoomToCauses: 'Zoom to causes',
  zoomToCausesUnavailable: 'Zoom to causes: select an event first',
  backToCluster: 'Back to cluster',
  backToNow: 'Back to now',
  now: (clock: string) => `Now ${clock} s`,
  shortNow: 'Now',
  futureNote: ['Dotted: will arrive', 'if nothing changes'],
  manualClockNote: ['Dotted: in flight', 'until you deliver it'],
  recordedNote: ['Faded: already recorded,', 'up to the end of this branch'],
  noReply: 'no reply',
  partitionWithClients: 'Partition: only clients can cross',
  partition: 'Partition: no messages cross',
  tooManyMessages: 'Too many messages to draw here. Zoom in.',
  heartbeatsCollapsed: 'At this zoom level, heartbeats are drawn as tick marks.',
  tooManyEvents: 'This time range has too many events to select individually. Zoom in.',
  wholeRun: 'Whole run',
  runDuration: (end: number) => `${(end / SECOND).toFixed(2)} s`,
  sliderValue: (clock: string, end: string) => `${clock} s of ${end} s`,
  commit: (index: number) => `commitIndex ${index}`,
  timerSet: 'timer set',
  timerExpired: 'expired',
  expiresAt: (at: number) => `expires at ${seconds(at)}`,
  event: (id: number, server: number, at: number) =>
    `Event ${id} at ${server === CLIENT_ROW_ID ? 'the client' : `S${server}`}, ${seconds(at)}.`,
  describedEvent: (sentence: string, at: number) => `${sentence} At ${seconds(at)}.`,
} as const;
