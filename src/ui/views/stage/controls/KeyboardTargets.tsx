import { range, sort } from 'd3';
import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { selectClientName } from '../../../components/clients/client-status.ts';
import { focusPassively } from '../../../kit/controls/index.ts';
import { nextInDirection } from '../../../geometry/stage/hit-testing.ts';
import { pointBetween, boxCenter, type Point } from '../../../geometry/plane.ts';
import { timerFractionLeft } from '../../../geometry/stage/routes.ts';
import { nameOfMessage, nameOfServer } from '../../../../narration/index.ts';
import { live, type ServerState, useStore } from '../../../store/index.ts';
import type { StageContent } from '../Scene.tsx';
import styles from '../Stage.module.css';
import { quorumAt } from '../servers/membership-status.ts';
import { isSelected, type StageTarget, targetFromKey, targetKey } from './targets.ts';
import { selectPausedTime, type StagePace } from '../network/use-messages.ts';
import { stageText } from '../text.ts';

const arrows: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
};

interface KeyboardTargetsProps extends StageContent {
  readonly pace: StagePace;
  readonly onMenu: (thing: StageTarget, element: HTMLElement) => void;
  /** Enter on what is selected already: its act. */
  readonly onEnter: (thing: StageTarget) => void;
}

/**
 * The stage for keyboard and assistive technology: one tab stop, a real button for each server and, when there is time
 * to reach them, for each message. The picture itself is hidden from them.
 */
export function KeyboardTargets(props: KeyboardTargetsProps) {
  const { selection, movers, onMenu, onEnter } = props;
  const things = useNamedTargets(props);
  const [stop, setStop] = useState('');
  const keys = things.map(({ thing }) => targetKey(thing));
  const tabStop = keys.includes(stop) ? stop : keys[0];
  const group = useRef<HTMLDivElement>(null);
  // Whoever selects another thing by its number means that one with the next key.
  useEffect(() => {
    if (!group.current?.contains(document.activeElement)) return;
    const selected = group.current.querySelector<HTMLElement>('[data-selected]');
    if (selected && selected !== document.activeElement) focusPassively(selected);
  }, [selection]);

  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const here = event.target as HTMLElement;
    const thing = targetFromKey(here.dataset['thing']);
    if (!thing || event.ctrlKey || event.metaKey || event.altKey) return;
    const direction = arrows[event.key];
    // In front of a class the dot is the clicker's, and blanks the screen.
    const isDot = event.key === '.' && !useStore.getState().presenting;
    if (isDot || event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)) {
      onMenu(thing, here);
    } else if (event.key === 'Enter' && thing.kind === 'message' && here.dataset['selected'] !== undefined) {
      onEnter(thing);
    } else if (direction && !event.shiftKey) {
      const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('button')];
      const middle = (element: HTMLElement): Point => {
        const { left, top, width, height } = element.getBoundingClientRect();
        return { x: left + width / 2, y: top + height / 2 };
      };
      buttons[nextInDirection(middle(here), buttons.map(middle), direction)]?.focus();
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <div ref={group} role="group" aria-label={stageText.things} className={styles.things} onKeyDown={onKeyDown}>
      {things.map(({ thing, name, at, width, height }, i) => {
        const selected = isSelected(thing, selection);
        return (
          <button
            key={keys[i]}
            ref={thing.kind === 'message' ? (element) => movers.follower(thing.message, element) : undefined}
            type="button"
            className={styles.thing}
            data-thing={keys[i]}
            data-selected={selected || undefined}
            aria-label={name}
            aria-pressed={selected}
            tabIndex={keys[i] === tabStop ? 0 : -1}
            style={{ width, height, left: at.x - width / 2, top: at.y - height / 2 }}
            onFocus={() => setStop(keys[i]!)}
          />
        );
      })}
    </div>
  );
}

interface NamedTarget {
  readonly thing: StageTarget;
  readonly name: string;
  /** Middle of the button. */
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

/** The button of a message, in pixels. */
const MESSAGE = { width: 44, height: 44 };
/** Where the animation layer moves the buttons of messages from. */
const ORIGIN: Point = { x: 0, y: 0 };

/** Servers in id order, the clients, then, while there is time to reach them, messages by arrival; each with its sentence. */
function useNamedTargets(props: KeyboardTargetsProps): readonly NamedTarget[] {
  const { arrangement, cluster, messages, selection, pace, eyes } = props;
  const rest = useStore(selectPausedTime);
  const timers = useTimerShares(rest, cluster.servers);
  const clientNames = useStore(useShallow((state) => arrangement.clients.map(({ id }) => selectClientName(state, id))));
  return useMemo(() => {
    const { positions, ring, clients } = arrangement;
    // Names say no more than these eyes see.
    const { viewAs, beliefs } = eyes;
    const things = cluster.servers.slice(1).map((server): NamedTarget => {
      const { id } = server;
      const { role = [], line = [] } = beliefs.get(id) ?? {};
      const name =
        viewAs === 0 || viewAs === id
          ? nameOfServer(server, quorumAt(cluster, id).needed, timers[id - 1] ?? null)
          : stageText.believedName(id, role[0], line[0]);
      const size = Math.max(MESSAGE.width, ring.radius * 2.7);
      const thing: StageTarget = { kind: 'server', server: id };
      return { thing, name, at: positions[id] ?? ORIGIN, width: size, height: size };
    });
    for (const [i, client] of clients.entries()) {
      const { id, port, left, right, top, bottom } = client;
      things.push({
        thing: { kind: 'client', client: id },
        name: clientNames[i]!,
        at: boxCenter(client),
        width: right - left,
        height: Math.max(port ? 0 : MESSAGE.height, bottom - top),
      });
    }
    const seen = viewAs === 0 ? messages : messages.filter(({ from }) => from === viewAs);
    for (const message of sort(seen, ({ deliverAt }) => deliverAt)) {
      const thing: StageTarget = { kind: 'message', message: message.id };
      if (pace === 'reachable' || isSelected(thing, selection))
        things.push({ thing, name: nameOfMessage(message, rest || 0), at: ORIGIN, ...MESSAGE });
    }
    // A selected link has a button too, so that its menu can be reached.
    const [a, b] = selection.kind === 'link' ? [positions[selection.from], positions[selection.to]] : [];
    if (selection.kind === 'link' && a && b) {
      things.push({ thing: selection, name: stageText.thing(selection), at: pointBetween(a, b, 0.5), ...MESSAGE });
    }
    return things;
  }, [arrangement, cluster, messages, selection, pace, rest, eyes, timers, clientNames]);
}

const NONE: readonly (number | null)[] = [];

/** What is left of each timer, for the names; only while paused, since it would be stale before it is read out. */
function useTimerShares(rest: number, servers: readonly ServerState[]): readonly (number | null)[] {
  const [shares, setShares] = useState(NONE);
  useEffect(() => {
    const frame = requestAnimationFrame(() =>
      setShares(
        Number.isNaN(rest)
          ? NONE
          : range(live.timers.length / 2).map((i) => {
              const left = timerFractionLeft(live.timers[2 * i]!, live.timers[2 * i + 1]!, live.playhead);
              return Number.isNaN(left) ? null : left;
            }),
      ),
    );
    return () => cancelAnimationFrame(frame);
  }, [rest, servers]);
  return shares;
}
