/** Draws a whole film for a file: its heading, the rows, its progress, and each caption in turn. */
import type { Seconds } from '../film/types.ts';
import { serverOrderOf, type Story } from '../story/types.ts';
import type { WholeFilm } from '../story/whole-film.ts';
import { framesOf } from './film/frames.ts';
import type { Sprite } from './film/sprite.ts';
import { textWidth } from './font-metrics.ts';
import { headingBlock, MARGIN, USUAL_WIDTH } from './frame.ts';
import { verdictBlock } from './glyphs.ts';
import { beside, type Block, boxAt, EMPTY_BLOCK, rectangle, type Shape, stack } from './shapes.ts';
import { HEADER_HEIGHT, LEGEND_LINE_HEIGHT } from './still/heights.ts';
import { heightOfLayout, layOutStills, type StillLayout } from './still/layout.ts';
import { part } from './still/parts.ts';
import { paragraph, textLine } from './text.ts';

export interface FilmFrame {
  /** From back to front. */
  readonly sprites: readonly Sprite[];
  readonly duration: Seconds;
}

export interface DrawnFilm extends Pick<Block, 'width' | 'height'> {
  /** The last one is the last section's still. */
  readonly frames: readonly FilmFrame[];
}

const WIDTH = USUAL_WIDTH - 2 * MARGIN;
const GAP = 10;
const CAPTION_SIZE = 17;
const PROGRESS_HEIGHT = 4;
/** The rows share this height, within the limits of their pitch. */
const ROWS = { height: 300, minPitch: 38, maxPitch: 54 };

/** The least times for which nothing moves. After a jump to the start or to an ending, the picture is new too. */
const PAUSES = { beforeClip: 0.6, afterJump: 1.5, afterClip: 1.8, beforeJump: 1.5 } satisfies Record<string, Seconds>;
/** About four words a second. Unlike a count of words, a width also suits Chinese. */
const READING_TIME_PER_EM: Seconds = 0.1;

const readingTimeOf = (text: string): Seconds => textWidth(text, 1, false) * READING_TIME_PER_EM;

export function drawFilm({ story, clips }: WholeFilm, framesPerSecond: number): DrawnFilm {
  const { panels, fork } = story;
  const layout = layOutRows(story);
  const heading = headingBlock(story, WIDTH);
  const rowsTop = MARGIN + (heading.height && heading.height + GAP);
  const progressTop = Math.ceil(rowsTop + heightOfLayout(layout) + GAP);
  const captionTop = progressTop + PROGRESS_HEIGHT + GAP;
  const captions = panels.map((_, i) => captionBlock(story, i));
  const verdicts = panels.map(({ violation }) => (violation ? verdictBlock(violation, WIDTH) : EMPTY_BLOCK));
  const jumps = [0, ...(fork?.firstPanels.slice(1) ?? []), panels.length];

  const frames = clips.flatMap((clip, i): readonly FilmFrame[] => {
    const { caption, violation } = panels[i]!;
    const rowsAt = framesOf(clip, (cue) => clip.pictures[cue]!, layout);
    const surroundings = [
      part('film:heading', heading.shapes, MARGIN, MARGIN),
      part('film:progress', progressShapes(i, panels.length), MARGIN, progressTop),
      part('film:caption', captions[i]!.shapes, MARGIN, captionTop),
    ];
    const spritesAt = (time: Seconds): readonly Sprite[] => [
      ...surroundings,
      ...rowsAt(time).map((sprite) => ({ ...sprite, x: MARGIN + sprite.x, y: rowsTop + sprite.y })),
    ];
    const verdictTop = captionTop + (captions[i]!.height && captions[i]!.height + GAP);
    const before = jumps.includes(i) ? PAUSES.afterJump : PAUSES.beforeClip;
    // Nobody reads while the picture moves.
    const after =
      Math.max(PAUSES.afterClip, readingTimeOf(caption)) +
      (violation ? readingTimeOf(`${violation.headline} ${violation.detail}`) : 0) +
      (jumps.includes(i + 1) ? PAUSES.beforeJump : 0);
    return [
      { sprites: spritesAt(0), duration: before },
      ...Array.from({ length: Math.round(clip.duration * framesPerSecond) }, (_, frame) => ({
        sprites: spritesAt(frame / framesPerSecond),
        duration: 1 / framesPerSecond,
      })),
      {
        sprites: [...spritesAt(clip.duration), part('film:verdict', verdicts[i]!.shapes, MARGIN, verdictTop)],
        duration: Math.ceil(after * 10) / 10,
      },
    ];
  });
  const textHeight = Math.max(...captions.map((caption, i) => stack([caption, verdicts[i]!], GAP).height));
  return { width: USUAL_WIDTH, height: Math.ceil(captionTop + textHeight + MARGIN), frames };
}

/** A file has no fixed height, so the clients and the remarks take nothing from the rows. */
function layOutRows(story: Story): StillLayout {
  const stills = story.panels.map(({ still }) => still);
  const order = serverOrderOf(story);
  const pitch = Math.max(ROWS.minPitch, Math.min(ROWS.maxPitch, Math.floor(ROWS.height / order.length)));
  const height = HEADER_HEIGHT + order.length * pitch + LEGEND_LINE_HEIGHT;
  const room = { width: WIDTH, order, colorTerms: story.colorTerms };
  return layOutStills(stills, { ...room, height: height + layOutStills(stills, room).footerHeight });
}

function captionBlock({ panels, fork }: Story, section: number): Block {
  const { label, caption } = panels[section]!;
  const firstPanels = fork?.firstPanels ?? [];
  const ending = firstPanels.findLastIndex((first) => first <= section);
  const lastShared = panels[firstPanels[0]! - 1];
  const endingName = `Ending ${ending + 1} of ${firstPanels.length}${lastShared ? `, after ${lastShared.label}` : ''}`;
  const letter = textLine(label, { size: CAPTION_SIZE, isBold: true });
  return stack(
    [
      textLine(ending < 0 ? '' : endingName, { isBold: true, color: 'focus' }),
      beside([letter, paragraph(caption, WIDTH - letter.width - GAP, { size: CAPTION_SIZE })], GAP, 'start'),
    ],
    3,
  );
}

/** One segment for each section, filled up to the current one. */
function progressShapes(section: number, count: number): readonly Shape[] {
  const pitch = (WIDTH + PROGRESS_HEIGHT) / count;
  const size = { width: pitch - PROGRESS_HEIGHT, height: PROGRESS_HEIGHT };
  return Array.from({ length: count }, (_, i) =>
    rectangle(boxAt(i * pitch, 0, size), PROGRESS_HEIGHT / 2, { fill: i <= section ? 'ink-2' : 'hair' }),
  );
}
