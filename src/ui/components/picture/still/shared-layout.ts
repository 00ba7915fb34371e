/** Lays out the stills of a story's slides together, so that rows and columns stay in place from one to the next. */
import { layoutOfStill, layOutStills, offsetInRow, type StillLayout } from '#figures/drawing/still/layout.ts';
import { placeNotes } from '#figures/drawing/still/note-placement.ts';
import type { StillRoom, StillScale } from '#figures/drawing/still/room.ts';
import { storyScale } from '#figures/drawing/still/story-scale.ts';
import type { Note, Still } from '#figures/still/types.ts';
import type { Index } from '#raft/core/ids.ts';
import type { Scene } from '#scene/types.ts';
import type { SlideScene } from '../slide-context.ts';

/** Each size of the window has its own results. */
const MAX_KEPT_RESULTS = 8;

function createEnsembleCache<Result>() {
  const resultsByEnsemble = new WeakMap<readonly SlideScene[], Map<string, Result>>();
  return (ensemble: readonly SlideScene[], key: string, compute: () => Result): Result => {
    const results = resultsByEnsemble.get(ensemble) ?? new Map<string, Result>();
    if (results.size > MAX_KEPT_RESULTS) results.clear();
    resultsByEnsemble.set(ensemble, results);
    if (!results.has(key)) results.set(key, compute());
    return results.get(key)!;
  };
}

const cachedLayout = createEnsembleCache<StillLayout>();
const cachedScale = createEnsembleCache<StillScale>();

/** On a phone, even a slide with its own layout has entries of this size. */
export const sharedScaleOf = (
  ensemble: readonly SlideScene[],
  room: Parameters<typeof storyScale>[1],
  stillFor: (slideScene: SlideScene) => Still,
): StillScale => cachedScale(ensemble, `${room.width} ${room.height}`, () => storyScale(ensemble.map(stillFor), room));

/** `stillFor` must depend only on the scene and the room. A slide keeps its `own` layout if it would otherwise say less. */
export function sharedLayoutOf(
  { scene, still, own }: { readonly scene: Scene; readonly still: Still; readonly own: StillLayout },
  ensemble: readonly SlideScene[],
  room: StillRoom,
  stillFor: (slideScene: SlideScene) => Still,
): StillLayout {
  const key = JSON.stringify([room.width, room.height, placeOfLogs(scene), castOf(still)]);
  const layout = cachedLayout(ensemble, key, () => {
    const stills = ensemble
      .filter((other) => placeOfLogs(other.scene) === placeOfLogs(scene))
      .map(stillFor)
      .filter((other) => castOf(other) === castOf(still));
    return stills.length > 1 ? layOutStills(stills, room) : own;
  });
  const shared = { ...layout, coloring: own.coloring };
  const possible = contentsOf(still, own);
  const lost = contentsOf(still, shared).map((count, i) => count < possible[i]!);
  // A note between two rows or in the footer is harder to match with its server than one beside the row.
  const prefersOwnNotes = room.keptScale && !hasNotesBeside(shared) && hasNotesBeside(own);
  if (!lost.includes(true)) return (prefersOwnNotes && inRowsOf(shared, own, still)) || shared;
  if (!room.keptScale) return own;
  // The notes are the last of the contents. Those in the footer are not lost, so they are no reason to move the rows.
  const saysAsMuch = shared.notes.areInFooter && lost.indexOf(true) === lost.length - 1;
  return inRowsOf(shared, own, still) ?? (saysAsMuch ? shared : own);
}

const hasNotesBeside = ({ notes }: StillLayout): boolean => !notes.isBelowRow && notes.height > 0;

/** Moves a slide's `own` layout to the rows of the others, if that leaves room for the same notes. */
function inRowsOf(shared: StillLayout, own: StillLayout, still: Still): StillLayout | null {
  const { pitch, footerHeight, legendHeight, order, cellHeight } = shared;
  const losesLegend = legendHeight === 0 && own.legendHeight > 0;
  const fits = own.footerHeight <= footerHeight && own.cellHeight === cellHeight && !losesLegend;
  if (!fits || (own.notes.isBelowRow && !shared.notes.isBelowRow)) return null;
  const keptOffset = offsetInRow(shared);
  const notes = {
    ...own.notes,
    height: Math.min(own.notes.height, own.notes.isBelowRow ? pitch - cellHeight - 2 : 2 * keptOffset - 1),
  };
  const moved = { ...own, pitch, keptOffset, footerHeight, legendHeight, order, notes };
  return omittedNotesOf(still, moved).length <= omittedNotesOf(still, own).length ? moved : null;
}

const omittedNotesOf = (still: Still, layout: StillLayout): readonly Note[] =>
  placeNotes(still, layoutOfStill(layout, still)).rows.flatMap((row) => row.omitted);

const placeOfLogs = ({ focus: { views, argument } }: Scene): string =>
  `${views.indexOf('logs')} of ${views.length} ${argument !== undefined}`;

/** Stills can share rows if they have the same servers, or if each has all that exist at its time. */
const castOf = ({ rows, wording }: Still): string =>
  `${wording.terms} ${rows.every(({ id }, i) => id === i + 1) ? '' : rows.map(({ id }) => id)}`;

/** Counts the entries, the commands, the fields and the important notes that a layout has room for. */
function contentsOf(still: Still, common: StillLayout): readonly number[] {
  const layout = layoutOfStill(common, still);
  const columns = layout.columnsOf(still).filter(({ first, isFolded }) => !isFolded && still.indexes.includes(first));
  const hasCommand = (index: Index): boolean =>
    still.rows.some(({ entries }) =>
      entries.some((entry) => entry.index === index && entry.kind !== 'housekeeping' && entry.texts.length > 0),
    );
  const omitted = omittedNotesOf(still, common);
  return [
    columns.length,
    columns.filter(({ first, hidesTexts }) => !hidesTexts && hasCommand(first)).length,
    layout.fields.size,
    -omitted.filter(({ tone, isEssential }) => !isEssential && tone !== 'state' && tone !== 'routine').length,
  ];
}
