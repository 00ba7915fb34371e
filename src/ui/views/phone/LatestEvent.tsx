import { NarrationText } from '../../components/text/NarrationText.tsx';
import { sentenceOf } from '../../../narration/index.ts';
import type { EventRow } from '../../../history/describe/types.ts';

/** What happened, and why. It loads with the first key event, since the words of all events come along. */
export function LatestEvent({ row }: { readonly row: EventRow }) {
  const { headline, reason } = sentenceOf(row);
  return (
    <>
      <h2>
        <NarrationText parts={headline} />
      </h2>
      <p>
        <NarrationText parts={reason} bullets />
      </p>
    </>
  );
}
