import { type ContextType, memo, type ReactNode } from 'react';
import { formatList } from '../../../narration/index.ts';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import { entryAt } from '../../geometry/logs/cells.ts';
import { MIN_TEXT_SIZE } from '../../geometry/picture/text.ts';
import { boxCenter } from '../../geometry/plane.ts';
import { LogWordingContext } from '../../components/picture/logs/wording.ts';
import { describeServer } from '../../components/picture/parts/server-text.ts';
import { TargetContext } from '../../components/picture/parts/Target.tsx';
import { Picture } from '../../components/picture/Picture.tsx';

/** In the units of pictures. At this width, three seats have room for an erased booking beside the new one. */
const WIDTH = 580;
/** The lists end with empty room for labels, which the style sheet removes. */
const HEIGHTS = {
  wide: { cluster: 440, lists: 360 },
  narrow: { cluster: 350, lists: 298 },
  compact: { cluster: 214, lists: 262 },
};

const MIN_WIDTH_WITH_TERM = 100;

const SEAT_WORDING: ContextType<typeof LogWordingContext> = {
  indexTitle: 'Seat',
  placeEntryTexts(term, [buyer = ''], box, hidesTerm) {
    const { x, y } = boxCenter(box);
    const hasRoom = box.right - box.left >= MIN_WIDTH_WITH_TERM;
    if (hidesTerm || !hasRoom) return [{ x, y, text: buyer, size: hasRoom ? 30 : 24, isBold: true }];
    return [
      { x, y: y - 11, text: buyer, size: 26, isBold: true },
      { x, y: y + 13, text: `term ${term}`, size: MIN_TEXT_SIZE, isBold: false },
    ];
  },
};

function describeLists({ servers, logs, logDetails, focus: { hidesTerms } }: Scene): string {
  const rows = servers.map((server, i) => {
    const bookings = Array.from({ length: server.lastIndex }, (_, seat) => {
      const { command, term, committed } = entryAt(logs, server.id, seat + 1)!;
      return `seat ${seat + 1}, ${command}${hidesTerms ? '' : `, term ${term}`}, ${committed ? 'has a ticket' : 'no ticket'}`;
    });
    const erased = logDetails[i]!.deletedEntries.map(({ command }) => command);
    return `${describeServer(server, hidesTerms)}: ${bookings.join('; ') || 'no bookings'}.${erased.length > 0 ? ` Erased: ${formatList(erased, 'and')}.` : ''}`;
  });
  return `Lists of bookings. ${rows.join(' ')}`;
}

interface Props {
  readonly scene: Scene;
  readonly height?: number;
}

const View = ({ scene, name, height }: Required<Props> & { readonly name: 'cluster' | 'logs' }): ReactNode => (
  <Picture
    scene={{ ...scene, focus: { ...scene.focus, views: [name] } }}
    width={WIDTH}
    height={height}
    hidesAnswerSpoilers={false}
  />
);

/** The servers' lists of bookings. Their description replaces the picture's own, which has Raft's words. */
export const Lists = ({ scene, height = HEIGHTS.narrow.lists }: Props): ReactNode => (
  <div className="lists" role="img" aria-label={describeLists(scene)}>
    <div aria-hidden="true" translate="no">
      <LogWordingContext value={SEAT_WORDING}>
        <TargetContext value={null}>
          <View scene={{ ...scene, messages: [], serverNotes: {} }} name="logs" height={height} />
        </TargetContext>
      </LogWordingContext>
    </div>
  </div>
);

/**
 * A picture's layout depends on its height, so there are two versions, and the style sheet shows one. A compact picture
 * fits a phone's first screen.
 */
export const SalePicture = memo(function SalePicture(props: {
  readonly scene: Scene;
  readonly isCompact?: boolean | undefined;
}) {
  const { scene, isCompact } = props;
  const versions = { wide: HEIGHTS.wide, narrow: isCompact ? HEIGHTS.compact : HEIGHTS.narrow };
  return Object.entries(versions).map(([version, { cluster, lists }]) => (
    <div key={version} className={`sale-picture ${version}`}>
      <View scene={scene} name="cluster" height={cluster} />
      <Lists scene={scene} height={lists} />
    </div>
  ));
});
