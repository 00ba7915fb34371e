import { type ReactNode, useMemo, useRef } from 'react';
import { findStoryBlocks, type StoryBlock } from '#formats/scenario/notation/source/markdown-stories.ts';
import { Button } from '#ui/kit/controls/index.ts';
import { actions, useStore } from '#ui/store/index.ts';
import { BlockChoice } from './BlockChoice.tsx';
import { StoryEditor } from './StoryEditor.tsx';
import styles from './StoryTextPane.module.css';
import { paneText } from './text.ts';

export { FileMenu } from './FileMenu.tsx';

/** Returns the stories of a document that can't be played as it is, because it has several or marks them in a dialect. */
function blocksToOffer(text: string): readonly StoryBlock[] {
  const found = findStoryBlocks(text);
  return 'problem' in found || (found.stories.length === 1 && found.stories[0]!.isPlain) ? [] : found.stories;
}

/** The open run as text to edit. */
export function StoryTextPane(): ReactNode {
  const shown = useStore((state) => state.shownText);
  const hasSteps = useStore((state) => state.stepRows.some(({ id }) => id !== null));
  const blocks = useMemo(() => blocksToOffer(shown?.text ?? ''), [shown]);
  const pane = useRef<HTMLDivElement>(null);
  if (shown === null) return null;
  return (
    <div ref={pane} className={styles.pane} tabIndex={-1}>
      {shown.notice !== '' && <p className={styles.note}>{shown.notice}</p>}
      {shown.isRecording && (
        <div className={styles.note}>
          <p>{paneText.recording}</p>
          {hasSteps && <Button onClick={() => void actions.keepOnlySteps()}>{paneText.keepSteps}</Button>}
          <Button onClick={() => void actions.openStoryText()}>{paneText.newStory}</Button>
        </div>
      )}
      {blocks.length > 0 && <BlockChoice blocks={blocks} onChoose={() => pane.current!.focus()} />}
      <StoryEditor shown={shown} hidesProblems={blocks.length > 0} />
    </div>
  );
}
