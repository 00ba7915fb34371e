/** The data for the small picture of a scenario on a library card. */
import { createBranches, type History, type TimelineData } from '../../../history/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { FrameViewport } from '../frame/types.ts';
import type { ScenarioPreview } from '../protocol.ts';
import { queryBoundedTimeline } from '../queries/timeline.ts';
import { buildSessionFrame, createSession } from '../session/session.ts';

/** A card shows the ends of the logs (`logEnd: 0`). The other zeros select no server and no messages. */
const VIEWPORT: FrameViewport = {
  logEnd: 0,
  logColumns: 12,
  messageFilterServer: 0,
  inspectedServer: 0,
  maxMessages: 0,
};

export function buildScenarioPreview(history: History): ScenarioPreview {
  // A session's first frame is a full-state frame, so it has the logs and all servers.
  const { servers, logs } = buildSessionFrame(createSession(createBranches(history)), VIEWPORT, { eventFilter: 'key' });
  return {
    serverCount: history.world.nodes.length,
    end: history.end.now,
    timeline: timelineTail(history),
    logs: logs!,
    servers,
  };
}

/** With more messages than this, the picture on a card is just a gray patch. */
const MAX_MESSAGES = 120;
const MIN_DURATION: Micros = 1000;

/** Returns the whole timeline, or as much of its end as a card can show. */
function timelineTail(history: History): TimelineData {
  const to = history.end.now;
  for (let duration: Micros = to; ; duration = Math.floor(duration / 2)) {
    const query = { from: to - duration, to, maxMessages: MAX_MESSAGES, maxEvents: 0 };
    const timeline = queryBoundedTimeline(history, query);
    if (!timeline.messagesOmitted || duration < MIN_DURATION) return timeline;
  }
}
