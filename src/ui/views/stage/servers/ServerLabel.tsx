import { memo } from 'react';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { termColorSlot } from '../../../kit/term-colors.ts';
import type { LabelSlot } from '../../../geometry/stage/server-labels.ts';
import { boxesOverlap, boxContains, segmentIntersectsBox } from '../../../geometry/plane.ts';
import { firstThatFits, textWidth } from '../../../geometry/text-width.ts';
import type { StageLayout } from '../layout/arrangement.ts';
import styles from './servers.module.css';
import { chunksWidth } from './snapshot-notes.ts';
import { SnapshotChunks } from './SnapshotTransfers.tsx';
import { stageText } from '../text.ts';

interface LabelProps {
  readonly slot: LabelSlot;
  readonly fontScale: number;
  /** Alternative texts for the role, longest first and separated by newlines. The first that fits is shown. */
  readonly roleVariants: string;
  /** Alternative texts for the status line, in the same format. */
  readonly statusVariants: string;
  /** A second status line, shown unless the vote boxes or `diffLabel` need its space. */
  readonly secondStatusVariants?: string;
  /** Whether to hide the status lines during a lesson question, because they could give away the answer. */
  readonly hideInQuestion: boolean;
  readonly term: number;
  /** One character per voter: '0' for no reply, '1' for granted and '2' for denied. It is '' outside an election. */
  readonly ballots?: string;
  /** Whether the ballots are pre-votes. */
  readonly isPreVote?: boolean;
  /** The number of snapshot chunks received, out of `totalChunks`. If that is 0, no progress is shown. */
  readonly receivedChunks?: number | undefined;
  readonly totalChunks?: number | undefined;
  /** The number of votes needed to win. */
  readonly quorumSize: number;
  /** How the server differs in the compared branch or the planned configuration, or '' if it doesn't. */
  readonly diffLabel: string;
}

/** Draws a server's role, status lines and votes in its label slot. */
export const ServerLabel = memo(function ServerLabel(props: LabelProps) {
  const { slot, fontScale, roleVariants, statusVariants, hideInQuestion, term, quorumSize, diffLabel } = props;
  const { secondStatusVariants = '', ballots = '', isPreVote = false, receivedChunks = 0, totalChunks = 0 } = props;
  if (slot.lineCount === 0) return null;
  const width = slot.right - slot.left;
  const x = leftEdgeIn(slot, 0);
  const roleSize = Math.max(14, 17.4 * fontScale);
  const lineSize = Math.max(13, 14.5 * fontScale);
  const [text, secondLineText] = [statusVariants, secondStatusVariants].map((texts) =>
    firstThatFits(texts.split('\n'), width, lineSize),
  );
  // `diffLabel` replaces the last line, even if that is the role, because the icon's shape shows the role too.
  const lastLine = slot.lineCount === 3 && ballots !== '' ? 2 : slot.lineCount;
  const isTaken = (row: number) => diffLabel !== '' && row === lastLine;
  // With only two lines, the vote boxes replace the status line, which would say the same thing.
  const showsBallotsInsteadOfStatus = slot.lineCount === 2 && ballots !== '';
  const rowTop = slot.top + roleSize * 1.3 + (showsBallotsInsteadOfStatus ? 0 : lineSize * 1.5);
  return (
    <g className={styles.label} textAnchor={slot.anchor}>
      {!isTaken(1) && (
        <text className={styles.role} x={x} y={slot.top + roleSize * 0.98} fontSize={roleSize}>
          {firstThatFits(roleVariants.split('\n'), width, roleSize, true) || roleVariants.split('\n').at(-1)}
        </text>
      )}
      {slot.lineCount > 1 && !showsBallotsInsteadOfStatus && !isTaken(2) && (
        <text
          className={styles.line}
          x={x}
          y={slot.top + roleSize * 0.98 + lineSize * 1.3}
          fontSize={lineSize}
          data-spoiler={hideInQuestion || undefined}
        >
          <SubscriptText text={text!} inSvg />
        </text>
      )}
      {totalChunks > 0 && (
        <g
          data-term={termColorSlot(term)}
          transform={`translate(${leftEdgeIn(slot, chunksWidth(totalChunks))} ${rowTop})`}
        >
          <SnapshotChunks receivedChunks={receivedChunks} totalChunks={totalChunks} />
        </g>
      )}
      {secondLineText !== '' && hasSecondLine(slot, ballots, diffLabel) && (
        <text
          className={styles.line}
          x={x}
          y={slot.top + roleSize * 0.98 + lineSize * 2.6}
          fontSize={lineSize}
          data-spoiler={hideInQuestion || undefined}
        >
          <SubscriptText text={secondLineText!} inSvg />
        </text>
      )}
      {diffLabel !== '' && (
        <text
          className={styles.diffLabel}
          x={x}
          y={slot.top + roleSize * 0.98 + lineSize * 1.3 * (lastLine - 1)}
          fontSize={lineSize}
        >
          <SubscriptText text={diffLabel} inSvg />
        </text>
      )}
      {ballots !== '' && slot.lineCount > 1 && !(showsBallotsInsteadOfStatus && isTaken(2)) && (
        <Ballots slot={slot} top={rowTop} term={term} ballots={ballots} isPreVote={isPreVote} quorumSize={quorumSize} />
      )}
    </g>
  );
});

export const hasSecondLine = ({ lineCount }: LabelSlot, ballots: string, diffLabel: string): boolean =>
  lineCount === 3 && ballots === '' && diffLabel === '';

/** Returns the left edge of content of the given width in a slot. With a width of 0, that is the text anchor. */
const leftEdgeIn = ({ left, right, anchor }: LabelSlot, width: number): number =>
  anchor === 'start' ? left : anchor === 'end' ? right - width : (left + right - width) / 2;

interface BallotsProps extends Pick<LabelProps, 'slot' | 'term' | 'quorumSize'> {
  readonly ballots: string;
  readonly isPreVote: boolean;
  readonly top: number;
}

/**
 * Draws a box for each voter, and a bar after the number needed. Granted votes come first, so they fill toward the bar.
 */
function Ballots({ slot, top, term, ballots, isPreVote, quorumSize }: BallotsProps) {
  const width = slot.right - slot.left;
  const gap = 3.6;
  const barGap = 10;
  const boxSize = Math.min(14.5, (width - barGap) / ballots.length - gap);
  const totalWidth = ballots.length * (boxSize + gap) + barGap - gap;
  const left = leftEdgeIn(slot, totalWidth);
  const sortedBallots = [...ballots].sort((a, b) => rank(a) - rank(b));
  return (
    <g data-term={termColorSlot(term)} data-pre-vote={(isPreVote && boxSize > MIN_DASHED_BOX) || undefined}>
      {sortedBallots.map((vote, i) => {
        const x = left + i * (boxSize + gap) + (i >= quorumSize ? barGap : 0);
        return (
          <g key={i} transform={`translate(${x} ${top})`}>
            <rect className={vote === '1' ? styles.granted : styles.open} width={boxSize} height={boxSize} rx="2" />
            {vote === '1' && isPreVote && (
              <path
                className={styles.ballotMark}
                d={`M3,${boxSize / 2}l${boxSize * 0.22},${boxSize * 0.22}L${boxSize - 3},${boxSize * 0.28}`}
              />
            )}
            {vote === '2' && (
              <path
                className={styles.ballotMark}
                d={`M3,3L${boxSize - 3},${boxSize - 3}M${boxSize - 3},3L3,${boxSize - 3}`}
              />
            )}
          </g>
        );
      })}
      <path
        className={styles.bar}
        d={`M${left + quorumSize * (boxSize + gap) - gap + (barGap + gap) / 2},${top - 4}v${boxSize + 8}`}
      />
    </g>
  );
}

/** Boxes smaller than this have no room for a dashed border. */
const MIN_DASHED_BOX = 8;

const rank = (vote: string) => (vote === '1' ? 0 : vote === '0' ? 1 : 2);

const HINT_SIZE = 15;
/** Half the size of a message glyph, in pixels. */
const GLYPH_RADIUS = 11;

/** The first-visit hint: a ring around the leader, and a note that double-clicking crashes it. */
export function LeaderHint({ leader, stageLayout }: { readonly leader: number; readonly stageLayout: StageLayout }) {
  const { frame, positions, ring, labelSlots, occupiedBoxes, links } = stageLayout;
  const at = positions[leader]!;
  const slot = labelSlots[leader]!;
  const isTouch = typeof matchMedia === 'function' && matchMedia('(pointer: coarse)').matches;
  const text = isTouch ? stageText.hintTouch : stageText.hint;
  const width = textWidth(text, HINT_SIZE, true);
  const left = leftEdgeIn(slot, width);
  // Use the line that a candidate's votes would take, unless a link or other text crosses it.
  const box = { left, right: left + width, top: slot.bottom - 4 - HINT_SIZE, bottom: slot.bottom };
  const isFree =
    slot.lineCount === 3 &&
    boxContains(frame, box) &&
    !occupiedBoxes.some((other) => other !== slot && boxesOverlap(other, box)) &&
    !links.some(({ a, b }) => segmentIntersectsBox(a, b, box, GLYPH_RADIUS));
  if (!isFree) return null;
  return (
    <g data-control="">
      <g transform={`translate(${at.x} ${at.y})`}>
        <circle className={styles.hintRing} r={ring.serverRadius * 1.65} />
      </g>
      <text
        className={styles.hint}
        x={leftEdgeIn(slot, 0)}
        y={slot.bottom - 4}
        fontSize={HINT_SIZE}
        textAnchor={slot.anchor}
      >
        {text}
      </text>
    </g>
  );
}
