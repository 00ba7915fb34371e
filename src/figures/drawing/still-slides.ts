/** Draws a story's stills for slides, on which the rows stay in place. */
import { linkNotes, note } from '../still/notes.ts';
import type { Still } from '../still/types.ts';
import { serverOrderOf, type Story } from '../story/types.ts';
import { framesOf } from './film/frames.ts';
import type { SlidePage } from './slide-page.ts';
import { drawStill } from './still/draw.ts';
import { HEADER_HEIGHT, LEGEND_LINE_HEIGHT, MIN_PITCH } from './still/heights.ts';
import { layOutStills, type StillLayout } from './still/layout.ts';
import { WIDE_WIDTH } from './still/room.ts';

/** With fewer servers on a page, there would be little to compare. */
const MIN_SERVERS_PER_PAGE = 3;
const READABLE_PITCH = 30;
const NOTES_WIDTH = 270;

/** The least height at which each row has room for its notes. */
export const readableHeightOf = (story: Story, width: number): number =>
  HEADER_HEIGHT + story.sequence.parties.length * (width < WIDE_WIDTH ? 38 : READABLE_PITCH) + LEGEND_LINE_HEIGHT;

/** A cluster that is too large for the height takes several pages. */
export function planStillSlides(
  story: Story,
  width: number,
  explainsViolation: boolean,
): (section: number, height: number) => readonly SlidePage[] {
  const ids = serverOrderOf(story);
  const stills = story.panels.map(({ still, violation }) =>
    violation && explainsViolation ? { ...still, remarks: [note('fault', violation.detail), ...still.remarks] } : still,
  );
  function planPages(height: number): readonly (readonly [readonly Still[], StillLayout])[] {
    const capacity = (height - HEADER_HEIGHT) / MIN_PITCH - stills[0]!.clients.length;
    const count =
      ids.length <= capacity ? 1 : Math.ceil(ids.length / Math.max(MIN_SERVERS_PER_PAGE, Math.floor(capacity) - 2));
    const size = Math.ceil(ids.length / count);
    return Array.from({ length: count }, (_, page) => {
      const order = ids.slice(page * size, (page + 1) * size);
      const pageNumber = count > 1 ? [note('state', `Page ${page + 1} of ${count}`)] : [];
      const own = stills.map((still) => ({
        ...still,
        // The drawing names only the cut links between the rows that it has.
        rows: still.rows
          .filter(({ id }) => order.includes(id))
          .map((row) => ({
            ...row,
            notes: [
              ...row.notes,
              ...linkNotes({ ...still, rows: still.rows.filter(({ id }) => !order.includes(id)) }, row.id),
            ],
          })),
        remarks: [...pageNumber, ...still.remarks],
      }));
      const room = { width, height, order, colorTerms: story.colorTerms };
      const layout = layOutStills(own, room);
      // Short logs don't need the whole width, and the slide centers a narrower picture.
      const usedWidth = Math.max(WIDE_WIDTH + 60, layout.tableRight + NOTES_WIDTH);
      return [own, usedWidth < width ? layOutStills(own, { ...room, width: usedWidth }) : layout];
    });
  }
  const plans = new Map<number, ReturnType<typeof planPages>>();
  return (section, height) => {
    if (!plans.has(height)) plans.set(height, planPages(height));
    return plans.get(height)!.map(([own, layout]) => ({
      ...drawStill(own[section]!, layout),
      framesOf: (clip) => framesOf(clip, (cue) => clip.pictures[cue]!, layout),
    }));
  };
}
