import { type CSSProperties, type ReactNode, useContext } from 'react';
import { PILL, type Pill } from '../../../geometry/picture/cluster/pills.ts';
import { pointOnRoute, routePath } from '../../../geometry/picture/cluster/routes.ts';
import { MIN_TEXT_SIZE } from '../../../geometry/picture/text.ts';
import { boxAround, boxCenter, distanceToBox, insetBox, type Point } from '../../../geometry/plane.ts';
import { entryCountText, MessageShape } from '../../../kit/glyphs/index.ts';
import { colorTermOfMessage } from '../../../../design/term-colors.ts';
import { Arrow, lineStyleOfMessage, strokeOf } from '../parts/Arrow.tsx';
import { describeMessage, drawnMessageName } from '../parts/message-text.ts';
import { PictureText } from '../parts/PictureText.tsx';
import { rectOf, Target, TargetContext } from '../parts/Target.tsx';
import { TermColor } from '../parts/TermColor.tsx';
import { TONE_CLASSES, toneOfMessage } from '../parts/tones.ts';
import styles from './cluster.module.css';
import type { DrawnMessage } from './routing.ts';

/** A message on a stage. It rests on its link as a pill, or travels to its recipient. */
export function BoardMessage(drawn: DrawnMessage): ReactNode {
  const { message, pill } = drawn;
  return (
    <TermColor term={colorTermOfMessage(message.kind, message.term)}>
      <g className={TONE_CLASSES[toneOfMessage(message)]} data-draws={drawnMessageName(message)}>
        {pill ? <MessagePill {...drawn} pill={pill} /> : <TravelingMessage {...drawn} />}
      </g>
    </TermColor>
  );
}

function TravelingMessage({ message, route, traveledFraction }: DrawnMessage): ReactNode {
  const start = route[0]!;
  const place = pointOnRoute(route, traveledFraction);
  const end = route.at(-1)!;
  const travel = { '--travel': `${end.x - place.x}px ${end.y - place.y}px` } as CSSProperties;
  return (
    <g className={styles.traveling} style={travel}>
      <MessageIcon message={message} at={place} direction={Math.atan2(end.y - start.y, end.x - start.x)} />
    </g>
  );
}

function MessageIcon(props: Pick<DrawnMessage, 'message'> & { readonly at: Point; readonly direction?: number }) {
  const { message, at, ...pointing } = props;
  return (
    <g transform={`translate(${at.x} ${at.y})`} aria-hidden="true">
      <MessageShape
        kind={message.kind}
        term={message.term}
        entryCount={message.entryCount}
        {...pointing}
        unit={14}
        minFontSize={MIN_TEXT_SIZE}
      />
    </g>
  );
}

const CORNER_RADIUS = PILL.height / 2;
const LINE_OFFSET = 13;
/** With these, even a pill without a name has a button of 44 by 44 px at a picture's smallest scale. */
const TOUCH_MARGINS = { x: 14, y: 11, afterMenu: 32 };

/** If a click delivers the message, the pill has a second button for its other actions. */
function MessagePill({ pill, ...drawn }: DrawnMessage & { readonly pill: Pill }): ReactNode {
  const { id, kind, entryCount, onBoard } = drawn.message;
  const handler = useContext(TargetContext);
  const target = { kind: 'message', message: id } as const;
  const hasMenuButton = Boolean(handler?.quickActionFor?.(target)) && handler!.canPick(target);
  const spareWidth = hasMenuButton ? 0 : PILL.menuWidth - 16;
  const box = { ...pill.box, left: pill.box.left + spareWidth / 2, right: pill.box.right - spareWidth / 2 };
  const divider = hasMenuButton ? box.right - PILL.menuWidth : box.right;
  const { y } = boxCenter(box);
  const lines = [pill.name, pill.ends].filter(Boolean);
  const iconX = pill.ends === '' ? (box.left + divider) / 2 + 2 : box.left + PILL.iconWidth / 2 + 2;
  const touchBox = boxAround(boxCenter(box), {
    width: box.right - box.left + 2 * TOUCH_MARGINS.x,
    height: box.bottom - box.top + 2 * TOUCH_MARGINS.y,
  });
  const targetProps = { target, label: describeMessage(drawn.message), cornerRadius: CORNER_RADIUS };
  return (
    <>
      <rect className={styles.pill} {...rectOf(insetBox(box, 1))} rx={CORNER_RADIUS} data-state={onBoard} />
      <Target
        {...targetProps}
        visibleText={[entryCountText(kind, entryCount), ...lines].join(' ').trim()}
        box={{ ...box, right: divider }}
        touchBox={hasMenuButton ? { ...touchBox, right: divider } : touchBox}
      >
        <MessageIcon message={drawn.message} at={{ x: iconX, y }} />
        {/* The space isn't drawn. It separates the name from the icon's text for voice control. */}
        {lines.map((text, i) => (
          <PictureText
            key={i}
            x={box.left + PILL.iconWidth}
            y={y + (2 * i + 1 - lines.length) * LINE_OFFSET}
            text={` ${text}`}
            size={MIN_TEXT_SIZE}
            isBold={i === 0}
          />
        ))}
      </Target>
      {hasMenuButton && (
        <Target
          {...targetProps}
          isMenuButton
          box={{ ...box, left: divider }}
          touchBox={{ ...touchBox, left: divider, right: box.right + TOUCH_MARGINS.afterMenu }}
        >
          <path className={styles.dots} d={`M${divider + PILL.menuWidth / 2 - 2},${y - 10}h0m0,10h0m0,10h0`} />
        </Target>
      )}
    </>
  );
}

/** The message's way. All of these are drawn first, so that none runs through another message's pill. */
export function BoardRoute({ message: { kind, term }, message, route, pill }: DrawnMessage): ReactNode {
  // A pill without text that covers two routes needs an arrowhead of its own, which shows the one that it takes.
  const exit =
    pill?.coversOtherRoute && !pill.ends ? route.findLastIndex((point) => distanceToBox(point, pill.box) < 12) : -1;
  const tip = exit < 0 ? undefined : route[exit + 3];
  const tone = toneOfMessage(message);
  const line = message.onBoard === 'delayed' ? 'dotted' : lineStyleOfMessage({ kind, status: 'delivered' });
  return (
    <TermColor term={colorTermOfMessage(kind, term)}>
      <g className={TONE_CLASSES[tone]} pointerEvents="none">
        <path className={styles.route} d={routePath(route.slice(0, -1))} {...strokeOf(line, 3)} />
        <Arrow from={route.at(-4) ?? route[0]!} to={route.at(-1)!} tone={tone} thickness={3} />
        {tip && <Arrow from={route[exit]!} to={tip} tone={tone} thickness={4} />}
      </g>
    </TermColor>
  );
}
