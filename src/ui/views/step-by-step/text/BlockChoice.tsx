import type { ReactNode } from 'react';
import type { StoryBlock } from '#formats/scenario/notation/source/markdown-stories.ts';
import { findSourceLines } from '#formats/scenario/notation/source/source-lines.ts';
import { Button } from '#ui/kit/controls/index.ts';
import { asTyped } from '#ui/kit/jsx/shown-text.ts';
import { actions } from '#ui/store/index.ts';
import styles from './StoryTextPane.module.css';
import { paneText } from './text.ts';

const textOf = ({ code }: StoryBlock): string => `${code.join('\n')}\n`;

function labelOf(block: StoryBlock): string {
  const lines = findSourceLines(textOf(block));
  const title = 'problem' in lines ? undefined : lines.find(({ field }) => field === 'title')?.text;
  const name = block.name || paneText.unnamedBlock(block.id);
  return title ? `${name}: ${title}` : name;
}

interface Props {
  readonly blocks: readonly StoryBlock[];
  readonly onChoose: () => void;
}

/** Offers the stories of a Markdown document. */
export function BlockChoice({ blocks, onChoose }: Props): ReactNode {
  function open(block: StoryBlock): void {
    onChoose();
    void actions.openStoryText(textOf(block));
  }
  return (
    <div className={styles.blocks} role="group" aria-label={paneText.blocks}>
      <p role="alert">{paneText.chooseBlock}</p>
      {blocks.map((block) => (
        <Button key={block.start} onClick={() => open(block)}>
          {asTyped(labelOf(block))}
        </Button>
      ))}
    </div>
  );
}
