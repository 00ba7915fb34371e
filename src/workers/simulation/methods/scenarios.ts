/** Scenarios read and played apart from the run that is shown. Loaded when the first of them is asked for. */
import { readMetadata } from '../../../formats/scenario/metadata.ts';
import { locateFailure } from '../../../formats/scenario/file/failure-location.ts';
import { readScenario } from '../../../formats/scenario/file/reader.ts';
import {
  runScenarioWithHistory,
  type ScenarioWithHistory as Rehearsed,
} from '../../../formats/scenario/runner/runner.ts';
import type { ScenarioRunOptions } from '../../../formats/scenario/runner/run-state.ts';
import { createBranches, type History, type TimelineData } from '../../../history/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { ScenarioPreview, ScenarioRequest, SimulationResponse, FrameViewport } from '../frame/types.ts';
import { buildSessionFrame } from '../session/session.ts';
import { createSurpriseRun } from '../scenarios/surprise.ts';
import { queryTimeline } from '../queries/timeline.ts';
import { createSentState } from '../frame/sent-state.ts';

export function answerRehearsal(request: ScenarioRequest, options: ScenarioRunOptions): SimulationResponse {
  const { n } = request;
  if (request.type === 'surprise')
    return {
      type: 'performed',
      n,
      ...readMetadata({ title: '' }),
      performance: createSurpriseRun(request.seed),
      unmet: [],
    };
  const read = readScenario(request.text);
  if (!read.ok) return { type: 'checked', n, problems: read.problems };
  const { scenario } = read;
  switch (request.type) {
    case 'check':
      return { type: 'checked', n, problems: [] };
    case 'perform': {
      const { result } = runScenarioWithHistory(scenario, options);
      const unmet = locateFailure(request.text, result.failures);
      return { type: 'performed', n, ...readMetadata(scenario), performance: result, unmet };
    }
    case 'preview':
      return { type: 'preview', n, preview: previewOf(runScenarioWithHistory(scenario, options)) };
  }
}

/** A card shows the ends of the logs. */
const VIEW: FrameViewport = { logEnd: 0, logColumns: 12, selected: 0, inspected: 0, maxMessages: 0 };

function previewOf({ history }: Rehearsed): ScenarioPreview {
  const showing = {
    branches: createBranches(history),
    told: createSentState(),
    epoch: 0,
    hold: null,
    watch: null,
    check: null,
    search: null,
  };
  const { servers, logs } = buildSessionFrame(showing, VIEW, { news: 'key' });
  // The first frame of all tells everything.
  return { size: history.world.nodes.length, end: history.end.now, timeline: lastPart(history), logs: logs!, servers };
}

/** More messages are a grey patch on a card. */
const MOST_STROKES = 120;
const SHORTEST: Micros = 1000;

/** All of it, or as much of its end as a card can show. */
function lastPart(history: History): TimelineData {
  const to = history.end.now;
  for (let length: Micros = to; ; length = Math.floor(length / 2)) {
    const query = { from: to - length, to, maxMessages: MOST_STROKES, maxEvents: 0 };
    const part = queryTimeline(history, query);
    if (!part.messagesOmitted || length < SHORTEST) return part;
  }
}
