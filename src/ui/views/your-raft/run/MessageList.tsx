import { type ReactNode, useRef } from 'react';
import type { RunMoment } from '../../../../workers/log-viewer/queries/types.ts';
import styles from './RunControls.module.css';
import { runText } from './text.ts';

interface Props {
  readonly moment: RunMoment;
  readonly onSelect: (observation: number) => void;
}

/** The message that the selected event received and those that it sent, each with a link to its other end. */
export function MessageList({ moment: { messages, omittedMessages }, onSelect }: Props): ReactNode {
  const list = useRef<HTMLUListElement>(null);
  function follow(observation: number): void {
    // The pressed button may not exist at the other end.
    list.current?.focus({ preventScroll: true });
    onSelect(observation);
  }
  return (
    <ul
      ref={list}
      className={styles.messages}
      aria-label={runText.messages}
      tabIndex={0}
      hidden={messages.length === 0}
    >
      {messages.map((message, i) => {
        const { fields, otherEnd } = message;
        return (
          <li key={i}>
            <b>{runText.message(message)}</b>
            <code className="mono">{fields.map(([name, value]) => `${name}: ${value}`).join(', ')}</code>
            {otherEnd ? (
              <button type="button" onClick={() => follow(otherEnd.observation)}>
                {runText.otherEnd(message, otherEnd.line)}
              </button>
            ) : (
              <span data-lost={message.loss ?? undefined}>{runText.missingEnd(message)}</span>
            )}
          </li>
        );
      })}
      {omittedMessages > 0 && <li>{runText.moreMessages(omittedMessages)}</li>}
    </ul>
  );
}
