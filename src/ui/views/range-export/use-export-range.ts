/** The time range to export, as the user types it. */
import { useState } from 'react';
import { formatClock } from '../../../narration/core/numbers.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { EventSequence, TimeRange } from '../../../workers/simulation/protocol.ts';
import { fileExportText } from '../../components/file-export/text.ts';
import { ExportProblem } from '../../components/file-export/use-export-job.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { parseTimeRange, type TimeRangeTexts } from '../dialogs/TimeRangeFields.tsx';
import { rangeExportText } from './text.ts';

/** This is enough for an election and a few writes. */
const DEFAULT_DURATION: Micros = 1_000_000;

/** `range` is null while a field has a problem. */
export function useExportRange() {
  const [texts, setTexts] = useState<TimeRangeTexts>(() => {
    const { from, to } = defaultRange(useStore.getState());
    return { from: formatClock(from), to: formatClock(to) };
  });
  const end = useStore((state) => state.recordedEnd.now);
  const { range, problems } = parseTimeRange(texts, end, rangeExportText.afterEnd(end));
  return { range, fields: { texts, problems, onChange: setTexts } };
}

/** Returns the second before the current time. At the start of a run, returns its first recorded second instead. */
function defaultRange({ clock, recordedEnd }: State): TimeRange {
  const to = clock > 0 ? clock : Math.min(recordedEnd.now, DEFAULT_DURATION);
  return { from: Math.max(0, to - DEFAULT_DURATION), to };
}

/** Rejects with an `ExportProblem` if the range can't be exported. */
export async function fetchEventSequence(range: TimeRange): Promise<EventSequence> {
  const reply = await actions.fetchRangeData({ type: 'getEventSequence', range });
  if (reply === null) throw new ExportProblem(fileExportText.simulationFailed);
  if (reply.sequence === null) throw new ExportProblem(rangeExportText.tooManyEvents);
  if (reply.sequence.events.length === 0) throw new ExportProblem(rangeExportText.noEvents);
  return reply.sequence;
}
