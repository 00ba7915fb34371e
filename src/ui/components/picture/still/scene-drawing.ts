/** Fits a scene's still into a view of a picture. */
import { framesOf } from '../../../../figures/drawing/film/frames.ts';
import type { Frames } from '../../../../figures/drawing/film/sprite.ts';
import { round } from '../../../../figures/drawing/shapes.ts';
import { type DrawnStill, drawStill } from '../../../../figures/drawing/still/draw.ts';
import { HEADER_HEIGHT, MIN_PITCH, WIDE_WIDTH } from '../../../../figures/drawing/still/heights.ts';
import { heightOfLayout, layOutStills } from '../../../../figures/drawing/still/layout.ts';
import type { LogColumn } from '../../../../figures/drawing/still/log-columns.ts';
import type { Clip } from '../../../../figures/film/types.ts';
import { describeStill } from '../../../../figures/still/description.ts';
import { note } from '../../../../figures/still/notes.ts';
import type { Still } from '../../../../figures/still/types.ts';
import type { Scene } from '../../../../workers/simulation/scene/types.ts';
import type { StagedScene } from '../staging.ts';
import type { PictureViewProps } from '../types.ts';
import { sceneForView } from '../view-scene.ts';
import { withShownNames } from './server-names.ts';
import { sharedLayoutOf } from './shared-layout.ts';
import { hasOnlyLogs, stillOf } from './still-of.ts';

/** A picture's units for each pixel of a still, which makes its smallest text a little over 22 units. */
export const STILL_SCALE = 1.7;

/** In the pixels of a still. */
export const STILL_MARGINS = { wide: { x: 14, y: 5 }, narrow: { x: 5, y: 3 } };
const REMARK_HEIGHT = 19;

/** The least height of a view that leaves out no server. */
export const leastStillHeight = (serverCount: number): number =>
  Math.ceil(STILL_SCALE * (2 * STILL_MARGINS.wide.y + HEADER_HEIGHT + serverCount * MIN_PITCH + REMARK_HEIGHT));

export interface SceneDrawing {
  /** Still has the servers' ids in its texts. */
  readonly still: Still;
  readonly description: string;
  readonly drawn: DrawnStill;
  readonly columns: readonly LogColumn[];
  /** The frames of a clip that ends with this scene. */
  framesOf(clip: Clip<Scene>): Frames;
  readonly margin: { readonly x: number; readonly y: number };
}

/** `other` is the other half of a comparison, which gets the same layout. */
export function drawScene(
  { scene, width, height, hidesAnswerSpoilers }: PictureViewProps,
  other: Scene | null = null,
  adapt = (still: Still, _: Scene): Still => still,
  ensemble: readonly StagedScene[] = [],
): SceneDrawing {
  const isNarrow = width / STILL_SCALE - 2 * STILL_MARGINS.wide.x < WIDE_WIDTH;
  const margin = STILL_MARGINS[isNarrow ? 'narrow' : 'wide'];
  const room = { width: width / STILL_SCALE - 2 * margin.x, height: height / STILL_SCALE - 2 * margin.y };
  const rowCapacity = Math.floor((room.height - HEADER_HEIGHT) / MIN_PITCH);
  const maxRowCount = Math.max(1, rowCapacity - Number(scene.servers.length > rowCapacity));
  const options = { hidesAnswerSpoilers, isNarrow, maxRowCount, isCompared: other !== null };
  const stills = (other ? [scene, other] : [scene]).map((each) => adapt(stillOf(each, options), each));
  const named = stills.map(withShownNames);
  const stillRoom = {
    ...room,
    colorTerms: scene.reservedColorTerms,
    isOpenEnded: true,
    keepsLane: scene.recap !== undefined && hasOnlyLogs(scene.focus),
    reservedLineCount: isNarrow ? reservedLineCount(scene) : 0,
  };
  const stillFor = (staged: StagedScene): Still =>
    withShownNames(
      adapt(
        stillOf(sceneForView(staged.scene, 'logs'), { ...options, hidesAnswerSpoilers: staged.hidesAnswerSpoilers }),
        staged.scene,
      ),
    );
  const own = layOutStills(named, stillRoom);
  const layout =
    ensemble.length > 1 ? sharedLayoutOf({ scene, still: named[0]!, own }, ensemble, stillRoom, stillFor) : own;

  const described =
    (isNarrow || scene.messages.length === 0) && !other
      ? stills[0]!
      : adapt(stillOf(scene, { ...options, isNarrow: true, isCompared: false }), scene);
  // A stage draws these notes beside its cluster, which a phone may not show.
  const rows = described.rows.map((row) => ({
    ...row,
    notes: [...row.notes, ...(scene.serverNotes?.[row.id] ?? []).map(({ text }) => note('state', text))],
  }));
  const spareHeight = room.height - heightOfLayout(layout);
  return {
    still: stills[0]!,
    description: describeStill({ ...described, rows }),
    drawn: drawStill(named[0]!, layout),
    columns: layout.columnsOf(named[0]!),
    framesOf: (clip) => framesOf(clip, (cue) => stillFor({ scene: clip.pictures[cue]!, hidesAnswerSpoilers }), layout),
    margin: { ...margin, y: round(margin.y + Math.max(0, 0.4 * spareHeight)) },
  };
}

/** A board keeps room for the text about its messages, so that the rows stay where they are. */
function reservedLineCount({ needsLongLinks, focus: { messages = [] } }: Scene): number {
  if (!needsLongLinks || messages.length === 0) return 0;
  return messages.length === 1 && messages.every(({ type, from, fields }) => (type || from) && !fields) ? 2 : 3;
}
