/** Builders for test frames and messages. */
import type { Frame, MessageInFlight } from '../../../workers/simulation/frame/types.ts';

export function frame(changes: Partial<Frame> = {}): Frame {
  return {
    now: 0,
    events: 0,
    manual: false,
    // The time of the next scheduled event.
    nextAt: Infinity,
    // The number of events that have happened at exactly `now`.
    eventsAtNow: 0,
    end: { events: changes.events ?? 0, now: changes.now ?? 0 },
    // The moment that a lesson keeps playback from passing.
    hold: null,
    conditionMet: false,
    // Whether the frame carries the whole state, as after a seek.
    keyframe: false,
    // The epoch changes whenever another run or branch is shown.
    epoch: 1,
    branch: 1,
    branches: null,
    search: null,
    run: null,
    // Error messages for saved branches that could not be restored.
    lost: [],
    commands: null,
    servers: [],
    timers: new Float64Array(0),
    messages: [],
    messagesLeftOut: 0,
    network: null,
    members: null,
    logs: null,
    clients: null,
    violations: null,
    verdict: null,
    // The Raft rules that are turned off.
    unsafe: null,
    hasNewViolation: false,
    // The new events to announce, and how many more were left out.
    recentEvents: [],
    skippedEventCount: 0,
    // The `EventMark` flags of the event that ended the frame early.
    stoppedOnMarks: 0,
    rejection: null,
    canUndo: null,
    canRedo: null,
    ...changes,
  };
}

export function message(changes: Partial<MessageInFlight> = {}): MessageInFlight {
  return {
    id: 1,
    from: 1,
    to: 2,
    kind: 'heartbeat',
    term: 1,
    sentAt: 0,
    deliverAt: 5000,
    // The number of log entries in the message.
    count: 0,
    fate: 'arrive',
    duplicate: false,
    ...changes,
  };
}
