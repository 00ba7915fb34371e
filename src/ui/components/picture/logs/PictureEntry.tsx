import type { Term } from '../../../../raft/core/types.ts';
import { placeEntryTexts } from '../../../geometry/picture/logs/entry-texts.ts';
import type { Box } from '../../../geometry/plane.ts';
import { type EntryLook, EntryShape } from '../../../kit/glyphs/EntryGlyph.tsx';
import { PictureText } from '../parts/PictureText.tsx';
import { TermColor } from '../parts/TermColor.tsx';

interface PictureEntryProps {
  readonly look: EntryLook;
  readonly term?: Term;
  /** The command, followed by its shorter forms. If none fits, only the term is shown. */
  readonly commands?: readonly string[];
  readonly isConfiguration?: boolean;
  readonly box: Box;
}

export const rectOf = ({ left, top, right, bottom }: Box) => ({
  x: left,
  y: top,
  width: right - left,
  height: bottom - top,
});

/** `EntryShape` with its text, in the size of a picture. */
export function PictureEntry({ commands = [], box, ...shape }: PictureEntryProps) {
  const { look, term } = shape;
  const tone = look === 'committed' ? 'onTerm' : look === 'deleted' ? 'danger' : 'ink';
  return (
    <TermColor term={term ?? 0}>
      <EntryShape {...shape} {...rectOf(box)} scale={1.8} />
      {term !== undefined &&
        placeEntryTexts(term, commands, box).map((text, i) => (
          <PictureText key={i} {...text} tone={tone} anchor="middle" />
        ))}
    </TermColor>
  );
}
