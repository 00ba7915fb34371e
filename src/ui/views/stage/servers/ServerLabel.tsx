import { memo } from 'react';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { termColorSlot } from '../../../kit/term-colors.ts';
import type { LabelSlot } from '../../../geometry/stage/server-labels.ts';
import { boxesOverlap, boxContains, segmentMeetsBox } from '../../../geometry/plane.ts';
import { firstThatFits, textWidth } from '../../../geometry/text-width.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import styles from './servers.module.css';
import { chunksWidth } from './snapshot-notes.ts';
import { SnapshotChunks } from './SnapshotTransfers.tsx';
import { stageText } from '../text.ts';

interface LabelProps {
  readonly slot: LabelSlot;
  readonly scale: number;
  /** Joined by newlines: the longest first, the one that fits is shown. */
  readonly role: string;
  /** What matters now, joined by newlines: the longest first, the one that fits is shown. */
  readonly line: string;
  /** Below it, where neither ballots nor another branch need the room. */
  readonly more?: string;
  /** The line tells how a leader fares: a question of a lesson may be about that. */
  readonly judges: boolean;
  readonly term: number;
  /** Answers of the voters, '0' none, '1' granted, '2' refused, one letter each; '' when nobody votes. */
  readonly ballots?: string;
  /** They only say how they would vote. */
  readonly areAsked?: boolean;
  /** Of the snapshot that it gets, the parts that have arrived, and how many there are; of 0: none is told here. */
  readonly arrived?: number | undefined;
  readonly of?: number | undefined;
  /** The votes it takes. */
  readonly needed: number;
  /** What it is in the branch that this one is compared with; '' when nothing differs. */
  readonly elsewhere: string;
}

/** Role, the line on what matters now, and a candidate's ballots, in the slot that was found for them. */
export const ServerLabel = memo(function ServerLabel(props: LabelProps) {
  const { slot, scale, role, line, judges, term, needed, elsewhere } = props;
  const { more = '', ballots = '', areAsked = false, arrived = 0, of = 0 } = props;
  if (slot.lines === 0) return null;
  const width = slot.right - slot.left;
  const x = startIn(slot, 0);
  const roleSize = Math.max(14, 17.4 * scale);
  const lineSize = Math.max(13, 14.5 * scale);
  const [text, second] = [line, more].map((texts) => firstThatFits(texts.split('\n'), width, lineSize));
  // What it is in the other branch takes the last line there is; the shape of the token says the role as well.
  const lastLine = slot.lines === 3 && ballots !== '' ? 2 : slot.lines;
  const isTaken = (row: number) => elsewhere !== '' && row === lastLine;
  // Where there are two lines only, the boxes say the same as the words.
  const boxesInstead = slot.lines === 2 && ballots !== '';
  const rowTop = slot.top + roleSize * 1.3 + (boxesInstead ? 0 : lineSize * 1.5);
  return (
    <g className={styles.label} textAnchor={slot.anchor}>
      {!isTaken(1) && (
        <text className={styles.role} x={x} y={slot.top + roleSize * 0.98} fontSize={roleSize}>
          {firstThatFits(role.split('\n'), width, roleSize, true) || role.split('\n').at(-1)}
        </text>
      )}
      {slot.lines > 1 && !boxesInstead && !isTaken(2) && (
        <text
          className={styles.line}
          x={x}
          y={slot.top + roleSize * 0.98 + lineSize * 1.3}
          fontSize={lineSize}
          data-judges={judges || undefined}
        >
          <SubscriptText text={text!} inSvg />
        </text>
      )}
      {of > 0 && (
        <g data-term={termColorSlot(term)} transform={`translate(${startIn(slot, chunksWidth(of))} ${rowTop})`}>
          <SnapshotChunks arrived={arrived} of={of} />
        </g>
      )}
      {second !== '' && hasSecondLine(slot, ballots, elsewhere) && (
        <text
          className={styles.line}
          x={x}
          y={slot.top + roleSize * 0.98 + lineSize * 2.6}
          fontSize={lineSize}
          data-judges={judges || undefined}
        >
          <SubscriptText text={second!} inSvg />
        </text>
      )}
      {elsewhere !== '' && (
        <text
          className={styles.elsewhere}
          x={x}
          y={slot.top + roleSize * 0.98 + lineSize * 1.3 * (lastLine - 1)}
          fontSize={lineSize}
        >
          <SubscriptText text={elsewhere} inSvg />
        </text>
      )}
      {ballots !== '' && slot.lines > 1 && !(boxesInstead && isTaken(2)) && (
        <Ballots slot={slot} top={rowTop} term={term} ballots={ballots} areAsked={areAsked} needed={needed} />
      )}
    </g>
  );
});

export const hasSecondLine = ({ lines }: LabelSlot, ballots: string, elsewhere: string): boolean =>
  lines === 3 && ballots === '' && elsewhere === '';

/** Where something so wide begins in a slot; of width 0: where its text is anchored. */
const startIn = ({ left, right, anchor }: LabelSlot, width: number): number =>
  anchor === 'start' ? left : anchor === 'end' ? right - width : (left + right - width) / 2;

interface BallotsProps extends Pick<LabelProps, 'slot' | 'term' | 'needed'> {
  readonly ballots: string;
  readonly areAsked: boolean;
  readonly top: number;
}

/** One box per voter, a heavy bar after those that are needed: granted ones first, so that the bar is what they must reach. */
function Ballots({ slot, top, term, ballots, areAsked, needed }: BallotsProps) {
  const width = slot.right - slot.left;
  const gap = 3.6;
  const barGap = 10;
  const box = Math.min(14.5, (width - barGap) / ballots.length - gap);
  const whole = ballots.length * (box + gap) + barGap - gap;
  const left = startIn(slot, whole);
  const ordered = [...ballots].sort((a, b) => rank(a) - rank(b));
  return (
    <g data-term={termColorSlot(term)} data-asked={(areAsked && box > SHORTEST) || undefined}>
      {ordered.map((vote, i) => {
        const x = left + i * (box + gap) + (i >= needed ? barGap : 0);
        return (
          <g key={i} transform={`translate(${x} ${top})`}>
            <rect className={vote === '1' ? styles.granted : styles.open} width={box} height={box} rx="2" />
            {vote === '1' && areAsked && (
              <path
                className={styles.refused}
                d={`M3,${box / 2}l${box * 0.22},${box * 0.22}L${box - 3},${box * 0.28}`}
              />
            )}
            {vote === '2' && (
              <path className={styles.refused} d={`M3,3L${box - 3},${box - 3}M${box - 3},3L3,${box - 3}`} />
            )}
          </g>
        );
      })}
      <path
        className={styles.bar}
        d={`M${left + needed * (box + gap) - gap + (barGap + gap) / 2},${top - 4}v${box + 8}`}
      />
    </g>
  );
}

/** Smaller boxes have no room for dashes. */
const SHORTEST = 8;

const rank = (vote: string) => (vote === '1' ? 0 : vote === '0' ? 1 : 2);

const HINT_SIZE = 15;
/** Half a message. */
const GLYPH = 11;

/** The only hint of the page: a ring around the leader, and what a double click does (design §10). */
export function LeaderHint({ leader, arrangement }: { readonly leader: number; readonly arrangement: Arrangement }) {
  const { frame, positions, ring, slots, texts, links } = arrangement;
  const at = positions[leader]!;
  const slot = slots[leader]!;
  const touch = typeof matchMedia === 'function' && matchMedia('(pointer: coarse)').matches;
  const text = touch ? stageText.hintTouch : stageText.hint;
  const width = textWidth(text, HINT_SIZE, true);
  const left = startIn(slot, width);
  // A leader has no ballots: it says so where their line is, unless a message could pass or other words stand there.
  const box = { left, right: left + width, top: slot.bottom - 4 - HINT_SIZE, bottom: slot.bottom };
  const isFree =
    slot.lines === 3 &&
    boxContains(frame, box) &&
    !texts.some((other) => other !== slot && boxesOverlap(other, box)) &&
    !links.some(({ a, b }) => segmentMeetsBox(a, b, box, GLYPH));
  if (!isFree) return null;
  return (
    <g data-control="">
      <g transform={`translate(${at.x} ${at.y})`}>
        <circle className={styles.hintRing} r={ring.radius * 1.65} />
      </g>
      <text
        className={styles.hint}
        x={startIn(slot, 0)}
        y={slot.bottom - 4}
        fontSize={HINT_SIZE}
        textAnchor={slot.anchor}
      >
        {text}
      </text>
    </g>
  );
}
