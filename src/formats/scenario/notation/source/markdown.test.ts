import { marked } from 'marked';
import { expect, test } from 'vitest';
import { findCodeBlocks } from './markdown.ts';

const found = (text: string): readonly string[] =>
  findCodeBlocks(text).map(({ language, code }) => `${language}: ${code.join('\n').trimEnd()}`);

function foundByMarked(text: string): readonly string[] {
  const blocks: string[] = [];
  void marked.walkTokens(marked.lexer(text), (token) => {
    if (token.type === 'code' && token['codeBlockStyle'] !== 'indented')
      blocks.push(`${(token['lang'] as string).split(' ')[0]}: ${(token['text'] as string).trimEnd()}`);
  });
  return blocks;
}

test.each([
  ['a list', '1. Item\n\n   ```raft\n   a\n     b\n   ```\n2. ```raft\n   c\n   ```', 2],
  ['a nested list', '- a\n  - b\n\n    ~~~raft x\n    c\n    ~~~', 1],
  ['a list with tabs', '- a\n\n\t```raft\n\tb\n\t```', 1],
  ['a quote', '> > ```raft\n> > a\n> > ```\n\n> - ```raft\n>   b\n>   ```', 2],
  ['a quote that ends its block', '> ```raft\n> a\n\nProse\n\n```raft\nb\n```', 2],
  ['a longer fence', '````md\n```raft\na\n```\n````\n```raft\nb\n`````', 2],
  ['a fence of the other kind', '~~~\n```raft\na\n```\n~~~', 1],
  ['code that quotes or lists a fence', '```md\n> ```\n- ```\n    ```\n```\n```raft\na\n```', 2],
  ['indented code', 'Write:\n\n    ```raft\n    a\n    ```\n\n- Item\n\n      ```raft\n      b\n      ```', 0],
  ['indented code after a list', '- Item\n\nProse\n\n    ```raft\n    a\n    ```', 0],
  ['an HTML comment', '<!--\n```raft\na\n```\n-->\n\n<!-- b -->\n```raft\nc\n```', 1],
  ['a comment in code', '```html\n<!--\n```\n```raft\na\n```', 2],
  ['inline code', '```raft``` is a fence.\n\n~~~raft `a`\nb\n~~~', 1],
  ['a block without an end', 'Prose\n```raft\na', 1],
])('agrees with a Markdown parser on %s', (_, text, count) => {
  expect(found(text)).toEqual(foundByMarked(text));
  expect(found(text)).toHaveLength(count);
});

test('reads pasted text that is all indented, and all of a list item’s code even if some is not', () => {
  expect(found('      Look:\n      ```raft\n      a\n      ```')).toEqual(['raft: a']);
  expect(found('- ```raft\n  a\nb\n```\nProse')).toEqual(['raft: a\nb']);
});
