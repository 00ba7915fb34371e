import { memo, type ReactNode } from 'react';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { termColorSlot } from '../../../kit/term-colors.ts';
import { LABEL_LINE_HEIGHT, type LabelSlot } from '../../../geometry/stage/server-labels.ts';
import { firstThatFits, textWidth } from '../../../geometry/text-width.ts';
import styles from './servers.module.css';
import { chunksWidth } from './snapshot-notes.ts';
import { SnapshotChunks } from './SnapshotTransfers.tsx';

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
  /** Alternative texts for the first-visit hint, which replaces the status lines. */
  readonly hintVariants?: string;
  /** The width of the cluster view, which no text may leave. */
  readonly viewWidth: number;
}

const ROLE_FONT_SIZE = 15;
const STATUS_FONT_SIZE = 13.5;
const MIN_FONT_SIZE = 13;

/** Draws one line of a label, given the y of the line's top. */
type Row = (top: number) => ReactNode;

/** Draws a server's role, status lines and votes in its label slot. */
export const ServerLabel = memo(function ServerLabel(props: LabelProps) {
  const { slot, fontScale } = props;
  if (slot.lineCount === 0) return null;
  const rows = rowsOf(props);
  const lineHeight = LABEL_LINE_HEIGHT * fontScale;
  const spareHeight = (slot.lineCount - rows.length) * lineHeight;
  const top = slot.top + spareHeight * { below: 0, beside: 0.5, above: 1 }[slot.side];
  return (
    <g className={styles.label} textAnchor={slot.anchor}>
      {rows.map((row, i) => (
        <g key={i}>{row(top + i * lineHeight)}</g>
      ))}
    </g>
  );
});

/** Returns the lines that fit in the slot, from top to bottom. */
function rowsOf(props: LabelProps): readonly Row[] {
  const { slot, fontScale, roleVariants, statusVariants, hideInQuestion, term, quorumSize, diffLabel, viewWidth } =
    props;
  const { secondStatusVariants = '', hintVariants = '', ballots = '', isPreVote = false } = props;
  const { receivedChunks = 0, totalChunks = 0 } = props;
  const [roleSize, statusSize] = [ROLE_FONT_SIZE * fontScale, Math.max(MIN_FONT_SIZE, STATUS_FONT_SIZE * fontScale)];
  const fit = (variants: string, size = statusSize, isBold = false) =>
    firstThatFits(variants.split('\n'), slot.right - slot.left, size, isBold);
  const textRow = (text: string, fontSize: number, attributes: object): Row[] => {
    if (text === '') return [];
    // A role or a difference is drawn even if it is wider than the slot, so move it back into the view.
    const width = textWidth(text, fontSize);
    const left = leftEdgeIn(slot, width);
    const x = leftEdgeIn(slot, 0) + Math.max(0, Math.min(left, viewWidth - width)) - left;
    return [
      (top) => (
        <text {...attributes} x={x} y={top + 0.74 * LABEL_LINE_HEIGHT * fontScale} fontSize={fontSize}>
          <SubscriptText text={text} inSvg />
        </text>
      ),
    ];
  };
  const statusRow = (variants: string) =>
    textRow(fit(variants), statusSize, { className: styles.line, 'data-spoiler': hideInQuestion || undefined });

  const roleText = fit(roleVariants, roleSize, true) || roleVariants.split('\n').at(-1)!;
  // `data-control` keeps the hint out of exported images.
  const hint = textRow(fit(hintVariants), statusSize, { className: styles.hint, 'data-control': '' });
  const textRows = [
    ...textRow(roleText, roleSize, { className: styles.role }),
    ...(hint.length > 0 ? hint : [...statusRow(statusVariants), ...statusRow(secondStatusVariants)]),
  ];
  const ballotRow: Row = (top) => <Ballots {...{ slot, term, ballots, isPreVote, quorumSize }} top={top + 4} />;
  const chunkRow: Row = (top) => (
    <g
      data-term={termColorSlot(term)}
      transform={`translate(${leftEdgeIn(slot, chunksWidth(totalChunks))} ${top + 2})`}
    >
      <SnapshotChunks receivedChunks={receivedChunks} totalChunks={totalChunks} />
    </g>
  );
  // These rows replace text from the bottom up. A difference can even replace the role, which the icon's shape shows too.
  const diffRows = textRow(diffLabel, statusSize, { className: styles.diffLabel });
  const hasRoomForBoxes = slot.lineCount - diffRows.length > 1;
  const boxRows = !hasRoomForBoxes ? [] : ballots !== '' ? [ballotRow] : totalChunks > 0 ? [chunkRow] : [];
  return [...textRows.slice(0, slot.lineCount - diffRows.length - boxRows.length), ...diffRows, ...boxRows];
}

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
  const boxSize = Math.min(13.5, (width - barGap) / ballots.length - gap);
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
        d={`M${left + quorumSize * (boxSize + gap) - gap + (barGap + gap) / 2},${top - 3}v${boxSize + 6}`}
      />
    </g>
  );
}

/** Boxes smaller than this have no room for a dashed border. */
const MIN_DASHED_BOX = 8;

const rank = (vote: string) => (vote === '1' ? 0 : vote === '0' ? 1 : 2);
