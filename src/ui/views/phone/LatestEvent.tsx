import { NarrationText } from '../../components/text/NarrationText.tsx';
import { sentenceOf } from '../../../narration/index.ts';
import type { EventRow } from '../../../history/describe/types.ts';

/** Describes an event and its reason. Loaded lazily, because it imports the narration of every event. */
export function LatestEvent({ row }: { readonly row: EventRow }) {
  const { headline, reason } = sentenceOf(row);
  return (
    <>
      <h2>
        <NarrationText parts={headline} />
      </h2>
      <p>
        <NarrationText parts={reason} showsTermBullets />
      </p>
    </>
  );
}
