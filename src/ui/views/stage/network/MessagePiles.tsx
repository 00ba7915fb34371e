import { useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { recoverFocus } from '../../../kit/controls/index.ts';
import { type MessageInFlight, type Selection, useStore } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import {
  boxOfPile,
  isOldMessage,
  type MessagePile,
  pileKey,
  placePiles,
  selectOldMessageCutoff,
} from './pile-placement.ts';
import styles from '../Stage.module.css';
import { stageText } from '../text.ts';

const NONE: readonly never[] = [];

/**
 * Collapses old messages into piles. Returns the remaining messages, the piles, and an arrangement that reserves their
 * space. An opened pile stays open until the next scenario step.
 */
export function useMessagePiles(flying: readonly MessageInFlight[], arrangement: Arrangement, selection: Selection) {
  const until = useStore(selectOldMessageCutoff);
  const scenarioCommands = useStore((state) => state.scenario?.acts ?? NONE);
  const [opened, setOpened] = useState<{ readonly until: number; readonly links: readonly string[] }>({
    until,
    links: NONE,
  });
  const open = opened.until === until ? opened.links : NONE;
  const selected = selection.kind === 'message' ? selection.message : 0;
  const sorted = useMemo(() => {
    const old = flying.filter(
      (message) =>
        message.id !== selected && !open.includes(pileKey(message)) && isOldMessage(message, until, scenarioCommands),
    );
    if (old.length === 0) return { messages: flying, piles: NONE, arrangement };
    const messages = flying.filter((message) => !old.includes(message));
    const piles = placePiles(old, messages, arrangement);
    return { messages, piles, arrangement: { ...arrangement, texts: [...arrangement.texts, ...piles.map(boxOfPile)] } };
  }, [flying, arrangement, until, scenarioCommands, open, selected]);
  const onOpen = ({ a, b }: MessagePile) => setOpened({ until, links: [...open, pileKey({ from: a, to: b })] });
  return { ...sorted, onOpen };
}

/** A button for each pile of old messages. It shows their count, and expands the pile when clicked. */
export function MessagePiles({
  piles,
  onOpen,
}: {
  readonly piles: readonly MessagePile[];
  readonly onOpen: (pile: MessagePile) => void;
}) {
  return piles.map((pile) => {
    const { a, b, count, newest, at } = pile;
    const name = stageText.pile(count, a, b);
    return (
      <button
        key={`${a} ${b}`}
        type="button"
        className={styles.pile}
        data-control=""
        aria-label={name}
        title={name}
        style={{ left: at.x, top: at.y }}
        onClick={() => {
          // Expanding removes this button, so move the focus to the pile's newest message.
          flushSync(() => onOpen(pile));
          const shown = document.querySelector<HTMLElement>(`[data-thing="message ${newest}"]`);
          if (shown) shown.focus();
          else recoverFocus();
        }}
      >
        {count}
      </button>
    );
  });
}
