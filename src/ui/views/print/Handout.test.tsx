import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test } from 'vitest';
import { readMetadata, type FileMetadata } from '../../../formats/scenario/metadata.ts';
import { LESSONS, tour } from '../../../content/lessons/index.ts';
import { runScenario } from '../../../formats/scenario/index.ts';
import { SCENARIO_LIBRARY } from '../../../content/scenarios/index.ts';
import { scenarioOf } from '../../../formats/scenario/testing/scenarios.ts';
import { scene } from '../../testing/scene.ts';
import type { State } from '../../store/index.ts';
import { asSentence } from '../../components/text/as-sentence.ts';
import { type HandoutSubject, Handout } from './Handout.tsx';
import { PrintedLogs } from './PrintedLogs.tsx';
import { type HandoutStep, handoutStepsOfLesson, handoutStepsOfScenario } from './sheets.ts';
import { handoutText } from './text.ts';

const emptySubject: HandoutSubject = {
  goal: '',
  misconception: '',
  correction: '',
  teacher: '',
  minutes: 0,
  sections: [],
};

/** Renders a handout and returns its text, split into the students' sheets and the answer key. */
function sheets(steps: readonly HandoutStep[], about: HandoutSubject = emptySubject) {
  const markup = renderToStaticMarkup(
    <Handout
      title="A run"
      about={about}
      steps={steps}
      headline="S4 is about to win"
      cluster={scene}
      diagram={null}
      logs={scene}
      link="https://example.org/raft/#run"
      opens="start"
    />,
  );
  const [students = '', teacher = ''] = markup.split(handoutText.blankPage);
  return { students: textOf(students), teacher: textOf(teacher), marks: students.includes('<svg') };
}

const ENTITIES: Readonly<Record<string, string>> = { '#x27': "'", quot: '"', lt: '<', gt: '>', amp: '&' };
const textOf = (markup: string): string =>
  markup
    .replaceAll(/<sub\b[^>]*>(.*?)<\/sub>/g, '_$1')
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll(/&([^;]+);/g, (_, name: string) => ENTITIES[name] ?? '');

function expectAnswersOnlyInKey(steps: readonly HandoutStep[], about: HandoutSubject): void {
  const { students, teacher, marks } = sheets(steps, about);
  const first = steps.findIndex(({ question }) => question !== null);
  expect(teacher).toContain(handoutText.answers);
  expect(students).not.toContain(handoutText.answers);
  for (const { question } of steps) {
    if (question === null) continue;
    for (const text of [question.text, ...question.options]) expect(students).toContain(text);
    for (const { because } of question.answers) {
      expect(teacher).toContain(because);
      expect(students).not.toContain(because);
    }
  }
  const earlyNotes = steps.slice(0, first + 1).map(({ note }) => note);
  for (const note of earlyNotes) expect(students).toContain(note);
  for (const { note } of steps.slice(first + 1)) {
    expect(teacher).toContain(note);
    if (!earlyNotes.join(' ').includes(note)) expect(students).not.toContain(note);
  }
  for (const text of [about.goal, asSentence(about.misconception)]) {
    expect(teacher).toContain(text);
    expect(students).not.toContain(text);
  }
  expect(students).not.toContain('S4 is about to win');
  expect(marks, 'no tick, no cross, no picture, and no code that leads to what comes').toBe(false);
}

describe('students get the questions, and only the answer key has the answers', () => {
  test.each(LESSONS.map((lesson) => [lesson.id, lesson] as const))('lesson %s', (_, lesson) =>
    expectAnswersOnlyInKey(handoutStepsOfLesson(lesson), { ...lesson, correction: '' }),
  );

  const scenariosWithQuestions = SCENARIO_LIBRARY.filter(({ text }) => text.includes('"ask"'));
  test.each(scenariosWithQuestions.map(({ name, text }) => [name, text] as const))('scenario %s', (_, text) =>
    expectAnswersOnlyInKey(
      handoutStepsOfScenario(runScenario(scenarioOf(text)).story),
      readMetadata(JSON.parse(text) as FileMetadata),
    ),
  );
});

test('a handout without questions has no answer key and prints every step', () => {
  const steps = handoutStepsOfLesson(tour);
  const { students, teacher } = sheets(steps, { ...emptySubject, goal: 'See it.' });
  expect(teacher).toBe('');
  for (const text of ['See it.', 'S4 is about to win', ...steps.map(({ note }) => note)])
    expect(students).toContain(text);
});

test('printed questions have no click instructions or markup', () => {
  const texts = LESSONS.flatMap(handoutStepsOfLesson).flatMap(({ question }) => (question ? [question] : []));
  for (const { text, options } of texts) expect([text, ...options].join(' ')).not.toMatch(/click|`|[.?!]\. /i);
});

test('a compacted log shows its snapshot and stays aligned with the other logs', () => {
  const servers = scene.servers.map((server) => (server?.id === 1 ? { ...server, snapshotIndex: 3 } : server));
  const cells = (logs: State['logs']) =>
    renderToStaticMarkup(<PrintedLogs {...scene} servers={servers} logs={logs} />)
      .split('<tr>')
      .slice(2)
      .map((row) =>
        [...row.matchAll(/<td([^>]*)>(.*?)<\/td>/g)].map(([, marks = '', text = '']) => [marks, textOf(text)]),
      );
  const [firstRow, secondRow] = cells(scene.logs);
  expect(firstRow![0]).toEqual([' data-snapshot="" colSpan="3"', 'snapshot 1–3']);
  expect([firstRow!.length, secondRow!.length]).toEqual([5, 7]);
  // A snapshot that ends before the first printed index gets a column of its own.
  const [withSnapshot, withoutSnapshot] = cells({
    ...scene.logs,
    first: 5,
    rows: scene.logs.rows.map((row) => row.slice(4)),
  });
  expect(withSnapshot![0]).toEqual([' data-snapshot="" colSpan="1"', 'snapshot 1–3']);
  expect(withoutSnapshot![0]).toEqual(['', '1–4']);
  expect([withSnapshot!.length, withoutSnapshot!.length]).toEqual([4, 4]);
});
