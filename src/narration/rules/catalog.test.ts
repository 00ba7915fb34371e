import { expect, test } from 'vitest';
import { RULES } from '../../raft/catalog/index.ts';
import { rulesByBox, ruleText } from './catalog.ts';

test('Figure 2 is told in its four boxes, then what lies beyond it, every rule once', () => {
  const boxes = rulesByBox();
  expect(boxes.map(({ box }) => box)).toEqual([
    'State',
    'RequestVote',
    'AppendEntries',
    'Rules for servers',
    'InstallSnapshot',
    'Staying available',
    'Changing the members',
    'Clients and reads',
  ]);
  const ids = boxes.flatMap(({ rules }) => rules.map(({ id }) => id));
  expect([...ids].sort()).toEqual(Object.keys(RULES).sort());
});

/** After the dissertation: they name the thread in which they were. */
const FOUND_LATER: ReadonlySet<string> = new Set(['MC-5', 'LN-4']);

test('each says where it comes from, and fits into two lines of a narrow panel', () => {
  for (const { rules } of rulesByBox()) {
    for (const { id, section, line } of rules) {
      if (!FOUND_LATER.has(id)) {
        expect(section, id).toMatch(/^(§\d[\d.]*, )*(diss\. )?§[\dB][\d.]*$/);
        if (id !== 'JC-5') expect(section, id).toContain('diss. ');
      }
      expect(line.length, id).toBeLessThanOrEqual(90);
    }
  }
});

test('what is no rule has no text', () => {
  expect(ruleText('cut')).toBeUndefined();
  expect(ruleText('CM-1')?.section).toBe('§5.3, §5.4.2, diss. §3.6.2');
});
