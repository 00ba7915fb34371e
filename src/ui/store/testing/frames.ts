/** Builders for test frames and messages. */
import type { Frame, MessageInFlight } from '../../../workers/simulation/frame/types.ts';

export function frame(changes: Partial<Frame> = {}): Frame {
  return {
    now: 0,
    events: 0,
    manual: false,
    nextAt: Infinity,
    takenNow: 0,
    end: { events: changes.events ?? 0, now: changes.now ?? 0 },
    hold: null,
    conditionMet: false,
    keyframe: false,
    epoch: 1,
    branch: 1,
    branches: null,
    search: null,
    run: null,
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
    unsafe: null,
    hasNewViolation: false,
    news: [],
    skipped: 0,
    stoppedOn: 0,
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
    count: 0,
    fate: 'arrive',
    duplicate: false,
    ...changes,
  };
}
