import { useRef, useState } from 'react';
import { copyByHand, onMac, useCopy } from '../../../components/sharing/useCopy.ts';
import { Button, icons } from '../../../design/controls/index.ts';
import { type Found, foundRuns } from '../../../store/asking/index.ts';
import { isLocal, useStore } from '../../../store/index.ts';
import { words } from './words.ts';
import styles from '../Asking.module.css';

/** Play it, Present, Copy link; and in a line of its own what there is to say of them. */
export function RunActs(found: Found) {
  const [problem, setProblem] = useState('');
  const field = useRef<HTMLInputElement>(null);
  const { copied, of: link, copy } = useCopy(field);
  const leavesLesson = useStore(({ lesson }) => lesson !== null) && found.start.kind !== 'moment';
  const isRefused = copied === 'refused';
  const note = isRefused ? copyByHand(onMac()) : link !== '' && isLocal(link) ? words.local : '';
  return (
    <>
      <div className={styles.acts}>
        <Button look="primary" onClick={({ detail }) => detail < 2 && void foundRuns.play(found).then(setProblem)}>
          <icons.Play />
          {words.play}
        </Button>
        <Button onClick={({ detail }) => detail < 2 && void foundRuns.present(found).then(setProblem)}>
          {words.present}
        </Button>
        <Button
          aria-live="polite"
          onClick={async () => {
            const text = await foundRuns.fetchLink(found);
            if (field.current === null) return;
            field.current.value = text;
            await copy(text);
          }}
        >
          {copied === 'yes' ? words.copied : words.copy}
        </Button>
      </div>
      <p className={styles.note}>
        <span role="status">{problem || note || (leavesLesson && words.leavesLesson)}</span>
        <input
          ref={field}
          readOnly
          aria-label={words.link}
          {...(!isRefused && { className: 'visually-hidden', tabIndex: -1, 'aria-hidden': true })}
        />
      </p>
    </>
  );
}
