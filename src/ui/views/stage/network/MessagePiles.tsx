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

/** The messages without those that lie in piles, and the picture with room for these. A pile stays open for one step. */
export function useMessagePiles(flying: readonly MessageInFlight[], arrangement: Arrangement, selection: Selection) {
  const until = useStore(selectOldMessageCutoff);
  const acts = useStore((state) => state.scenario?.acts ?? NONE);
  const [opened, setOpened] = useState<{ readonly until: number; readonly links: readonly string[] }>({
    until,
    links: NONE,
  });
  const open = opened.until === until ? opened.links : NONE;
  const selected = selection.kind === 'message' ? selection.message : 0;
  const sorted = useMemo(() => {
    const old = flying.filter(
      (message) => message.id !== selected && !open.includes(pileKey(message)) && isOldMessage(message, until, acts),
    );
    if (old.length === 0) return { messages: flying, piles: NONE, arrangement };
    const messages = flying.filter((message) => !old.includes(message));
    const piles = placePiles(old, messages, arrangement);
    return { messages, piles, arrangement: { ...arrangement, texts: [...arrangement.texts, ...piles.map(boxOfPile)] } };
  }, [flying, arrangement, until, acts, open, selected]);
  const onOpen = ({ a, b }: MessagePile) => setOpened({ until, links: [...open, pileKey({ from: a, to: b })] });
  return { ...sorted, onOpen };
}

/** One button for each link on which old messages wait: their number; it shows them again. */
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
          // The button is gone then: its focus goes to what it has shown.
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
