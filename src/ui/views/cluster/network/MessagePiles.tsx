import { useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { recoverFocus } from '../../../kit/controls/index.ts';
import { type MessageInFlight, type Selection, useStore } from '../../../store/index.ts';
import type { ClusterViewLayout } from '../layout/cluster-layout.ts';
import {
  boxOfPile,
  isOldMessage,
  type MessagePile,
  pileKey,
  placePiles,
  selectOldMessageCutoff,
} from './pile-placement.ts';
import styles from '../ClusterView.module.css';
import { clusterText } from '../text.ts';

const NO_MESSAGE = 0;
const EMPTY_LIST: readonly never[] = [];

/**
 * Collapses old held messages into one pile for each pair of servers. Returns the remaining
 * messages, the piles, and a layout that reserves their space. An opened pile stays open until the next scenario step.
 */
export function useMessagePiles(
  inFlight: readonly MessageInFlight[],
  clusterLayout: ClusterViewLayout,
  selection: Selection,
) {
  // The time of the scenario's previous step. Only messages that were sent up to then count as old.
  const cutoffTime = useStore(selectOldMessageCutoff);
  const scenarioCommands = useStore((state) => state.scenario?.commands ?? EMPTY_LIST);
  const [openedPiles, setOpenedPiles] = useState<{ readonly cutoffTime: number; readonly linkKeys: readonly string[] }>(
    {
      cutoffTime,
      linkKeys: EMPTY_LIST,
    },
  );
  const openLinkKeys = openedPiles.cutoffTime === cutoffTime ? openedPiles.linkKeys : EMPTY_LIST;
  const selectedMessageId = selection.kind === 'message' ? selection.message : NO_MESSAGE;
  const layout = useMemo(() => {
    const oldMessages = inFlight.filter(
      (message) =>
        message.id !== selectedMessageId &&
        !openLinkKeys.includes(pileKey(message)) &&
        isOldMessage(message, cutoffTime, scenarioCommands),
    );
    if (oldMessages.length === 0) return { messages: inFlight, piles: EMPTY_LIST, clusterLayout };
    const messages = inFlight.filter((message) => !oldMessages.includes(message));
    const piles = placePiles(oldMessages, messages, clusterLayout);
    return {
      messages,
      piles,
      clusterLayout: { ...clusterLayout, occupiedBoxes: [...clusterLayout.occupiedBoxes, ...piles.map(boxOfPile)] },
    };
  }, [inFlight, clusterLayout, cutoffTime, scenarioCommands, openLinkKeys, selectedMessageId]);
  const onOpen = ({ lowerServerId, higherServerId }: MessagePile) =>
    setOpenedPiles({ cutoffTime, linkKeys: [...openLinkKeys, pileKey({ from: lowerServerId, to: higherServerId })] });
  return { ...layout, onOpen };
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
    const { lowerServerId, higherServerId, count, newestMessageId, at } = pile;
    const name = clusterText.oldMessageCount(count, lowerServerId, higherServerId);
    return (
      <button
        key={`${lowerServerId} ${higherServerId}`}
        type="button"
        className={styles.pile}
        data-control=""
        aria-label={name}
        title={name}
        style={{ left: at.x, top: at.y }}
        onClick={() => {
          // Expanding removes this button, so move the focus to the pile's newest message.
          flushSync(() => onOpen(pile));
          const messageButton = document.querySelector<HTMLElement>(`[data-target="message ${newestMessageId}"]`);
          if (messageButton) messageButton.focus();
          else recoverFocus();
        }}
      >
        {count}
      </button>
    );
  });
}
