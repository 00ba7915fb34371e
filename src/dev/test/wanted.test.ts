import { expect, test } from 'vitest';
import { readWanted, STEPS } from './wanted.mjs';

test.each([
  [[], { steps: STEPS, words: [], since: '', times: 1 }],
  [['lint', 'format'], { steps: ['format', 'lint'], words: [] }],
  [['stage'], { steps: ['unit', 'build', 'e2e'], words: ['stage'] }],
  [['e2e', 'smoke'], { steps: ['build', 'e2e'], words: ['smoke'] }],
  [['unit', 'stage', 'timeline'], { steps: ['unit'], words: ['stage', 'timeline'] }],
  [['src/raft/core/log.test.ts:12'], { words: ['src/raft/core/log.test.ts:12'] }],
  [['--changed'], { steps: STEPS, since: 'HEAD' }],
  [['--changed=HEAD~2', 'unit'], { steps: ['unit'], since: 'HEAD~2' }],
  [['--long'], { steps: ['unit'], times: 50 }],
  [['--long', 'swarm'], { steps: ['unit'], words: ['swarm'], times: 50 }],
])('%j', (args, wanted) => expect(readWanted(args)).toMatchObject(wanted));

test.each([
  [['--change'], '--change is unknown. There are --changed, --changed=<commit> and --long.'],
  [['--long=5'], '--long=5 is unknown. There are --changed, --changed=<commit> and --long.'],
  [['--changed', 'stage'], "Ask for what has changed or for 'stage', not for both."],
])('%j is refused in a sentence', (args, problem) => expect(readWanted(args)).toEqual({ problem }));
