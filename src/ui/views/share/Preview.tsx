import { type ReactNode, useRef } from 'react';
import { proseToPlainText } from '../../../formats/prose.ts';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import { violationOf, warningsOf } from '../../components/scene-sheet/content.ts';
import { Picture } from '../../components/picture/Picture.tsx';
import { useFigure } from '../../components/slide/figure-query.ts';
import { AuthorText } from '../../components/text/SubscriptText.tsx';
import { entryAt, entryState } from '../../geometry/logs/cells.ts';
import { MIN_SCALE, MIN_VIEW_HEIGHT } from '../../geometry/picture/picture-size.ts';
import { useSize } from '../../hooks/use-size.ts';
import { Button } from '../../kit/controls/index.ts';
import { EntryShape } from '../../kit/glyphs/EntryGlyph.tsx';
import { RoleShape } from '../../kit/glyphs/index.ts';
import { ReservedColorTermsContext } from '../../kit/glyphs/use-term-color-slot.ts';
import styles from './Preview.module.css';
import { shareText } from './text.ts';
import type { SlideStory } from './use-story.ts';

interface SlidesProps {
  readonly story: SlideStory;
  readonly position: number;
  readonly onMove: (position: number) => void;
}

/** One slide of the story at a time, above a small picture of each. */
export function SlidesPreview({ story: { title, panels }, position, onMove }: SlidesProps): ReactNode {
  const panel = panels[position]!;
  const { figure, isLoading } = useFigure(panel.figureQuery ?? null);
  const hasFigure = figure !== null || isLoading;
  const warnings = hasFigure
    ? (figure?.warnings ?? [])
    : [violationOf(panel), ...warningsOf({ title, panels: [panel] }).map(([warning]) => warning)];
  const moveButton = (label: string, target: number) => (
    <Button unavailable={panels[target] === undefined} onClick={() => onMove(target)}>
      {label}
    </Button>
  );
  return (
    <>
      <div className={styles.slide}>
        <h3 translate="no">
          <AuthorText text={title} />
        </h3>
        {hasFigure ? (
          <div className={styles.picture}>{figure?.drawFitted()}</div>
        ) : (
          <SlidePicture scene={panel.scene} hidesAnswerSpoilers={panel.hidesAnswerSpoilers ?? false} />
        )}
        <div className={styles.text} role="group" aria-label={shareText.slideText} tabIndex={0} aria-live="polite">
          <small>{panels.length > 1 ? shareText.slide(position + 1, panels.length) : panel.heading}</small>
          <p>
            <AuthorText text={`${panel.label} ${proseToPlainText(panel.caption)}`} />
          </p>
          {warnings.map((text) => text && <strong key={text}>{text}</strong>)}
        </div>
        {panels.length > 1 && (
          <div className={styles.buttons}>
            {moveButton(shareText.back, position - 1)}
            {moveButton(shareText.next, position + 1)}
          </div>
        )}
      </div>
      {panels.length > 1 && (
        // Back and Next do the same for a keyboard.
        <div className={styles.thumbnails} aria-hidden="true">
          {panels.map(({ label, scene }, i) => (
            <div
              key={i}
              ref={i === position ? scrollToThumbnail : null}
              data-current={i === position || undefined}
              onClick={() => onMove(i)}
            >
              {label}
              <Thumbnail scene={scene} />
            </div>
          ))}
        </div>
      )}
    </>
  );
}

function scrollToThumbnail(element: HTMLElement | null): void {
  element?.parentElement!.scrollTo({ left: element.offsetLeft - element.parentElement!.clientWidth / 2 });
}

/** There is room for only one view, or one of two compared runs. */
function SlidePicture({
  scene,
  hidesAnswerSpoilers,
}: {
  readonly scene: Scene;
  readonly hidesAnswerSpoilers: boolean;
}) {
  const element = useRef<HTMLDivElement>(null);
  const box = useSize(element, { width: 0, height: 0 });
  const { argument: _, views, ...focus } = scene.focus;
  return (
    <div ref={element} className={styles.picture}>
      {box.width > 0 && (
        <Picture
          scene={{ ...scene, focus: { ...focus, views: views.slice(-1) } }}
          width={Math.ceil(box.width / MIN_SCALE) - 1}
          height={Math.max(MIN_VIEW_HEIGHT, Math.floor(box.height / MIN_SCALE))}
          hidesAnswerSpoilers={hidesAnswerSpoilers}
          half={0}
        />
      )}
    </div>
  );
}

const THUMBNAIL = { width: 56, height: 50, maxColumns: 4, maxRows: 9 };

function Thumbnail({ scene: { servers, logs, reservedColorTerms } }: { readonly scene: Scene }): ReactNode {
  const { width, height, maxColumns, maxRows } = THUMBNAIL;
  const rows = servers.slice(0, maxRows);
  const count = Math.max(2, Math.min(maxColumns, logs.last));
  const rowPitch = Math.min(12, height / rows.length);
  const columnPitch = (width - 12) / count;
  return (
    <svg width={width} height={height}>
      <ReservedColorTermsContext value={reservedColorTerms}>
        {rows.map(({ id, role, status, currentTerm: term }, row) => (
          <g key={id} transform={`translate(0 ${row * rowPitch})`}>
            <g transform={`translate(5 ${rowPitch / 2}) scale(${rowPitch / 30})`}>
              <RoleShape role={role} status={status} term={term} radius={10} />
            </g>
            {Array.from({ length: count }, (_, i) => {
              const entry = entryAt(logs, id, Math.max(count, logs.last) - count + 1 + i);
              const box = { x: 12 + i * columnPitch, y: 1, width: columnPitch - 2, height: rowPitch - 2 };
              return entry && <EntryShape key={i} look={entryState(entry)} term={entry.term} scale={0.5} {...box} />;
            })}
          </g>
        ))}
      </ReservedColorTermsContext>
    </svg>
  );
}
