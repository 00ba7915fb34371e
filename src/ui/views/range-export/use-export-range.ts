/** The time range to export, as the user types it. */
import { useEffect, useState } from 'react';
import { formatClock } from '../../../narration/core/numbers.ts';
import type { EventSequence, TimeRange } from '../../../workers/simulation/protocol.ts';
import { fileExportText } from '../../components/file-export/text.ts';
import { ExportProblem } from '../../components/file-export/use-export-job.ts';
import { actions, useStore } from '../../store/index.ts';
import { parseTimeRange, type TimeRangeTexts } from '../dialogs/TimeRangeFields.tsx';
import { suggestedRanges } from './suggested-ranges.ts';
import { rangeExportText } from './text.ts';

/** Whether the events are within the limits of an export format. */
type FitsExport = (sequence: EventSequence) => boolean;

/** `range` is null while a field has a problem, and until the default range is known. `fits` must be a stable function. */
export function useExportRange(fits: FitsExport) {
  const [suggestions] = useState(() => {
    const { clock, recordedEnd } = useStore.getState();
    return suggestedRanges(clock, recordedEnd.now).map(({ from, to }) => ({
      from: formatClock(from),
      to: formatClock(to),
    }));
  });
  const [texts, setTexts] = useState<TimeRangeTexts | null>(null);
  useEffect(() => {
    // Whatever the user has typed in the meantime takes precedence.
    void findFittingRange(suggestions, fits).then((fitting) => setTexts((typed) => typed ?? fitting));
  }, [suggestions, fits]);
  const end = useStore((state) => state.recordedEnd.now);
  const shownTexts = texts ?? suggestions[0]!;
  const { range, problems } = parseTimeRange(shownTexts, end, rangeExportText.afterEnd(end));
  return { range: texts && range, fields: { texts: shownTexts, problems, onChange: setTexts } };
}

/** Returns the first suggestion that can be exported, or the last one if none can. */
async function findFittingRange(suggestions: readonly TimeRangeTexts[], fits: FitsExport): Promise<TimeRangeTexts> {
  for (const texts of suggestions) {
    const { range } = parseTimeRange(texts, Infinity, '');
    const reply = range && (await actions.fetchRangeData({ type: 'getEventSequence', range }));
    if (reply?.sequence && fits(reply.sequence)) return texts;
  }
  return suggestions.at(-1)!;
}

/** Rejects with an `ExportProblem` if the range can't be exported. */
export async function fetchEventSequence(range: TimeRange): Promise<EventSequence> {
  const reply = await actions.fetchRangeData({ type: 'getEventSequence', range });
  if (reply === null) throw new ExportProblem(fileExportText.simulationFailed);
  if (reply.sequence === null) throw new ExportProblem(rangeExportText.tooManyEvents);
  if (reply.sequence.events.length === 0) throw new ExportProblem(rangeExportText.noEvents);
  return reply.sequence;
}
