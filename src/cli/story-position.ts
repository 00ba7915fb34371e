/** Puts blank lines before a story that is part of a larger file, so that its problems have that file's lines. */
import { isNotation } from '#formats/scenario/notation/detect.ts';
import { findCodeBlocks } from '#formats/scenario/notation/source/markdown.ts';

/** `line` counts from 1, and is at least 2. Only the lines of a code block count toward a story's limit of lines. */
export const asCodeBlockAtLine = (story: string, line: number): string =>
  `${'\n'.repeat(line - 2)}~~~~~~~~raft\n${story}`;

/** The story may also be JSON, or have a code block already. The columns of its first line count from its start. */
export function placeAtLine(story: string, line: number): string {
  const needsCodeBlock = line > 1 && isNotation(story) && findCodeBlocks(story).length === 0;
  return needsCodeBlock ? asCodeBlockAtLine(story, line) : '\n'.repeat(line - 1) + story;
}
