import { Fragment, memo } from 'react';
import { TermBullet } from '../../kit/glyphs/index.ts';
import type { RichText } from '../../../narration/index.ts';
import { SubscriptText } from './SubscriptText.tsx';

/** Renders a sentence of the narration. With `bullets`, term numbers are drawn as colored bullets. */
export const NarrationText = memo(function NarrationText({
  parts,
  bullets = false,
}: {
  parts: RichText;
  bullets?: boolean;
}) {
  return parts.map((part, i) => (
    <Fragment key={i}>
      {typeof part === 'string' ? (
        <SubscriptText text={part} />
      ) : 'server' in part ? (
        `S${part.server}`
      ) : bullets ? (
        <TermBullet term={part.term} size={20} label={String(part.term)} />
      ) : (
        part.term
      )}
    </Fragment>
  ));
});
