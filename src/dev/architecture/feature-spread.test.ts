/**
 * Keeps each protocol feature together, by limiting how many source files may name one of its rules or options.
 *
 * Source files are the .ts, .tsx and .mjs files under src/, without tests and testing/ folders.
 * - A file names a rule if it contains the id as a quoted string of its own, such as 'CQ-1'. That is how code depends on a
 *   rule. Comments, lessons and other prose may cite a rule freely: "(CQ-1)" and 'rule/CQ-1' are not counted.
 * - A file names an option if it contains the option's id as a word, anywhere.
 */
import { expect, test } from 'vitest';
import { RULES } from '../../raft/catalog/index.ts';
import { OPTION_IDS, type OptionId } from '../../sim/settings/options.ts';
import { isTestFile } from './imports.ts';
import { textFiles } from './testing/repository.ts';

const MAX_FILES = 6;

/**
 * An option is small if it only changes the outcome of an existing decision. These are not: each adds something that the
 * simulator, the explanations and the views must also handle. Any other option, including a new one, counts as small.
 */
const LARGE_OPTIONS: Partial<Record<OptionId, string>> = {
  preVote: 'a role and two message types',
  checkQuorum: 'a timer at the leader',
  stickiness: 'a timer at the followers',
  noop: 'a kind of log entry',
  membersAtApply: 'a second notion of the current configuration',
  sessions: 'state in the state machine and in the clients',
  leases: 'a clock and a lease at the leader',
};

const sources = textFiles.filter(({ path }) => /^src\/.*\.(tsx?|mjs)$/.test(path) && !isTestFile(path));

/** Returns the names that occur in no file or in more than `MAX_FILES` files, each with the files that contain it. */
function findOutOfBounds(names: readonly string[], patternOf: (name: string) => RegExp): Record<string, string[]> {
  const filesByName = names.map((name): [string, string[]] => {
    const pattern = patternOf(name);
    return [name, sources.filter(({ text }) => pattern.test(text)).map(({ path }) => path)];
  });
  // The table that defines a name always contains it, so finding no file means that the pattern is wrong.
  return Object.fromEntries(filesByName.filter(([, files]) => files.length === 0 || files.length > MAX_FILES));
}

test(`each rule is named in at most ${MAX_FILES} source files`, () => {
  expect(findOutOfBounds(Object.keys(RULES), (id) => new RegExp(`['"\`]${id}['"\`]`))).toEqual({});
});

test(`each small option is named in at most ${MAX_FILES} source files`, () => {
  const smallOptions = OPTION_IDS.filter((id) => !(id in LARGE_OPTIONS));
  expect(smallOptions).not.toEqual([]);
  expect(findOutOfBounds(smallOptions, (id) => new RegExp(`\\b${id}\\b`))).toEqual({});
});
