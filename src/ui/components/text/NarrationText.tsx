import { Fragment, memo } from 'react';
import { TermBullet } from '../../kit/glyphs/index.ts';
import type { RichText } from '../../../narration/index.ts';
import { SubscriptText } from './SubscriptText.tsx';

/** Renders a sentence of the narration. Term numbers can be drawn as colored bullets. */
export const NarrationText = memo(function NarrationText({
  parts,
  showsTermBullets = false,
}: {
  parts: RichText;
  showsTermBullets?: boolean;
}) {
  return parts.map((part, i) => (
    <Fragment key={i}>
      {typeof part === 'string' ? (
        <SubscriptText text={part} />
      ) : 'server' in part ? (
        `S${part.server}`
      ) : showsTermBullets ? (
        <TermBullet term={part.term} size={20} label={String(part.term)} />
      ) : (
        part.term
      )}
    </Fragment>
  ));
});
