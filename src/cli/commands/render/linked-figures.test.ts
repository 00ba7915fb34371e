/** @module-tag slow */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sweptScenarios } from '#dev/testing/release/swept-content.ts';
import { writeScenario } from '#formats/scenario/file/writer.ts';
import { readScenario } from '#formats/scenario/index.ts';
import { exported } from '#ui/store/testing/exported.ts';
import { leaveReader } from '#ui/store/testing/scenarios.ts';
import { settle } from '#ui/store/testing/steps.ts';
import { startTestStore } from '#ui/store/testing/test-store.ts';
import { tellScenario } from '#workers/simulation/queries/figures.ts';
import { readSource } from '../../input.ts';
import { storyTextOf } from './story-text.ts';

type NamedStory = readonly [name: string, text: string];

const filesIn = (folder: string, extension: string): readonly NamedStory[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith(extension))
    .map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')]);

const manualStories = [...filesIn('.', 'README.md'), ...filesIn('docs', '.md')].flatMap(([name, page]) =>
  Array.from(page.matchAll(/^```raft.*\n([^]*?)^```/gm), ([, text], i): NamedStory => [`${name} ${i + 1}`, text!]),
);

/** The link to a built-in scenario only names it, so this makes a user's copy. A link has no `figureCaption`. */
function copyOf(text: string): string {
  const read = readScenario(text);
  const { steps, ...scenario } = read.ok ? read.scenario : expect.unreachable();
  return writeScenario({ ...scenario, steps: steps.map(({ figureCaption: _, ...step }) => step) });
}

const START = 'servers: A B C\nstart A as leader in term 1\nwrite k=7\n';
const STORIES: readonly NamedStory[] = [
  [
    'checks of a client and commitIndex',
    `${START}replicate to B: A responds.\ncheck C1 gets 7\ncheck commitIndex of B is 1`,
  ],
  [
    'a check beside a caption that names more',
    `${START}elect B: B appends a no-op, and sets votedFor.\ncheck commitIndex of B is 1`,
  ],
  ['a check beside show:', `${START}show: votedFor\nreplicate: A responds.\ncheck C1 gets 7`],
  [
    'a check in the first ending',
    `${START}ending\nreplicate: One.\ncheck commitIndex of B is 1\nending\nreplicate to C: Two.`,
  ],
  [
    'a check in the second ending',
    `${START}ending\nreplicate: One.\nending\nreplicate to C: Two.\ncheck commitIndex of B is 1`,
  ],
  [
    'a check in the middle of a section',
    `${START}ending\nreplicate: One.\nending\nreplicate\ncheck commitIndex of A is 2\nwrite k=8\nreplicate: Two.`,
  ],
  [
    'a checked value that changes within its section',
    `${START}replicate\ncheck commitIndex of A is 2\nwrite k=8\nreplicate: One.`,
  ],
  ...manualStories,
  ...filesIn('src/formats/scenario/notation/testing/examples', '.raft'),
  ...filesIn('src/content/real-bugs/stories', '.raft'),
  ...sweptScenarios({ offset: 3 }).map(({ name, text }): NamedStory => [name, copyOf(text)]),
];

/** An untitled story gets a title when it is exported. */
function figureOf(text: string): unknown {
  const told = tellScenario(text, {});
  return told.ok ? { ...told.story, title: '', setting: told.setting } : told.problem;
}

test.each(STORIES)('a link has the same figure as the file: %s', async (_, text) => {
  const page = await startTestStore();
  await settle(page.actions.openScenarioText(text));
  await leaveReader(page);
  const { hash } = await exported(page.actions.fetchLink('moment'));
  const linkedText = await storyTextOf(await readSource(hash));
  expect(linkedText).not.toContain('"expect"');
  expect(figureOf(linkedText)).toEqual(figureOf(text));
});
