import { type CSSProperties, type ReactNode, useEffect, useMemo, useRef } from 'react';
import { drawSequenceSheet } from '../../../figures/drawing/slides.ts';
import type { Story } from '../../../figures/story/types.ts';
import { useSize } from '../../hooks/use-size.ts';
import { asTyped } from '../../kit/jsx/shown-text.ts';
import { BlockPicture } from '../figure/BlockPicture.tsx';
import styles from './SequenceSheet.module.css';

interface Props {
  readonly story: Story;
  readonly section: number;
  /** What happens in that section. */
  readonly description: string;
  readonly explainsEntries: boolean;
  readonly onChoose: ((section: number) => void) | undefined;
}

/** The figure is laid out for at most this width. A larger box enlarges it, up to `MAX_SCALE`. */
const [MAX_WIDTH, MAX_SCALE] = [740, 1.4];
/** The style sheet's padding above and below the names and the legend. */
const PADDING = 24;

/** A story's whole sequence figure, with one section tinted and the later ones faint. It scrolls under the names. */
export function SequenceSheet({ story, section, description, explainsEntries, onChoose }: Props): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const room = useSize(box, { width: 0, height: 0 });
  const width = Math.floor(Math.min(room.width, MAX_WIDTH));
  const sheet = useMemo(
    () => width > 0 && drawSequenceSheet(story, width, explainsEntries),
    [story, width, explainsEntries],
  );
  const tint = useRef<HTMLDivElement>(null);
  useEffect(() => void tint.current?.scrollIntoView({ block: 'nearest' }), [section, sheet]);
  const height = sheet ? sheet.names.height + sheet.body.height + sheet.legend.height : 1;
  const scale = Math.max(
    1,
    Math.min(MAX_SCALE, (room.height - PADDING) / height, sheet ? room.width / sheet.body.width : 1),
  );
  const placeOf = (i: number): CSSProperties | undefined => {
    const span = sheet && sheet.body.sections.get(i);
    return span ? { top: span.top * scale, height: (span.bottom - span.top) * scale } : undefined;
  };
  return (
    <div ref={box} className={styles.scrolling} role="group" aria-label="Picture" tabIndex={0}>
      {sheet && (
        <div className={styles.sheet}>
          <div className={styles.names}>
            <BlockPicture block={sheet.names} scale={scale} />
          </div>
          <div className={styles.body}>
            <div ref={tint} className={styles.tint} style={placeOf(section)} />
            <BlockPicture block={sheet.body} scale={scale} label={asTyped(description)} />
            {story.sequence.sections.map(
              ({ label }, i) =>
                i !== section && (
                  // The bar and the keys reach every slide, so this is only a shortcut for the pointer.
                  <div
                    key={i}
                    className={styles.section}
                    style={placeOf(i)}
                    data-later={i > section || undefined}
                    data-section={onChoose && label}
                    onClick={() => onChoose?.(i)}
                  />
                ),
            )}
          </div>
          <div className={styles.legend}>
            <BlockPicture block={sheet.legend} scale={scale} />
          </div>
        </div>
      )}
    </div>
  );
}
