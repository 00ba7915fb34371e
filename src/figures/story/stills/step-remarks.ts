/** Names the steps that change no server, such as a new setting, in a still that would otherwise show nothing of them. */
import { note } from '../../still/notes.ts';
import type { Still } from '../../still/types.ts';
import type { Row, Sequence } from '../types.ts';

const showsAction = ({ rows, arcs }: Still): boolean =>
  arcs.some(({ fate }) => fate === 'arrived' || fate === 'lost') ||
  rows.some(({ notes }) => notes.some(({ topic }) => topic !== undefined));

/** A cut link has a note at its servers, but a healed one leaves no trace. */
function remarkOf({ subject, firstEvent, lastEvent }: Row): string | [] {
  if (subject?.kind === 'link') return subject.network.cuts.length < subject.earlier.cuts.length ? subject.text : [];
  // A remark on several events counts only the timeouts that have no rows of their own.
  return subject?.kind === 'remark' && firstEvent === lastEvent ? subject.text : [];
}

export function withStepRemarks(still: Still, { rows }: Sequence, section: number): Still {
  if (showsAction(still)) return still;
  const texts = rows.filter((row) => row.section === section).flatMap(remarkOf);
  return { ...still, remarks: texts.map((text) => note('event', text)) };
}
