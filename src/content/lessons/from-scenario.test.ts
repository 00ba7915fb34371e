import { expect, test } from 'vitest';
import { readMetadata, type FileMetadata } from '../../formats/scenario/metadata.ts';
import { readScenario, runScenarioWithHistory } from '../../formats/scenario/index.ts';
import { decodeStory, encodeStory } from '../../formats/link/payload/story.ts';
import { OWN_STEP, withoutStepLabel } from '../../formats/scenario/deciding-step.ts';
import { recordScenario } from '../../formats/scenario/file/recorder.ts';
import { writeScenario } from '../../formats/scenario/file/writer.ts';
import { parseValidScenario } from '../../formats/scenario/testing/scenarios.ts';
import { findLibraryScenario, SCENARIO_LIBRARY } from '../scenarios/index.ts';
import type { Moment } from '../../history/index.ts';
import { isBefore } from '../../history/record/moment.ts';
import { lessonFromScenario } from './from-scenario.ts';
import { stepMarker } from './step-marker.ts';

// Converts a library scenario to the lesson that is used to present it, and resolves the lesson's markers to moments.

function loadAsLesson(name: string) {
  const { text } = findLibraryScenario(name)!;
  const parseResult = readScenario(text);
  if (!parseResult.ok) throw new Error(name);
  const { result } = runScenarioWithHistory(parseResult.scenario);
  // `story` lists the scenario's notes and questions, and `markers` maps each label in the scenario to its moment.
  const { story, markers, end } = result;
  const moments = new Map<string, Moment>([...Object.entries(markers), ['end', end]]);
  story.forEach(({ moment }, i) => moments.set(stepMarker(i), moment));
  const metadata = readMetadata(JSON.parse(text) as FileMetadata);
  return { lesson: lessonFromScenario(metadata, text, result)!, momentAt: (marker: string) => moments.get(marker)! };
}

test.each(SCENARIO_LIBRARY.map(({ name }) => name))('the steps of %s never go back in time', (name) => {
  const { lesson, momentAt } = loadAsLesson(name);
  const markers = lesson.steps.flatMap(({ startMarker, question }) => [
    startMarker!,
    ...(question ? [question.decidingMarker] : []),
  ]);
  const moments = markers.map(momentAt);
  expect(moments).not.toContain(undefined);
  expect(moments.filter((moment, i) => i > 0 && isBefore(moment, moments[i - 1]!))).toEqual([]);
});

test('a question about the deciding vote plays until the leader is elected', () => {
  const { lesson } = loadAsLesson('normal-election');
  const questionStep = lesson.steps.findIndex(({ question }) => question?.text.startsWith('Which reply'));
  expect(lesson.steps[questionStep]!.question!.decidingMarker).toBe('leads');
  expect(lesson.steps[questionStep + 1]!.text).toContain('becomes the leader of term 1');
  expect(lesson.steps.map(({ text }) => text).join(' ')).not.toContain('still a candidate');
});

test('the question in Figure 8 comes before S1 advances commitIndex by counting replicas', () => {
  const { lesson, momentAt } = loadAsLesson('figure-8');
  const { startMarker } = lesson.steps.find(({ question }) => question !== undefined)!;
  // 'counted' labels the event in which S1 advances commitIndex.
  expect(isBefore(momentAt(startMarker!), momentAt('counted'))).toBe(true);
});

test('an answer is revealed with the picture of the step that decides the question, which can be the same step', () => {
  const answerTo = (name: string) => loadAsLesson(name).lesson.steps.find(({ question }) => question)!.question!;
  expect(answerTo('three-servers').answerSlide!.headline).toMatch(/^S2 times out and wins/);
  const { lesson, momentAt } = loadAsLesson('figure-11');
  const question = lesson.steps.find((step) => step.question)!.question!;
  expect(momentAt(question.decidingMarker)).toEqual(momentAt('three-of-five'));
  expect(question).toMatchObject({
    answerSlide: { focus: { views: ['replicas'] } },
  });
});

test('a question that its own step decides keeps that meaning in a link and in an exported scenario', () => {
  const { result } = runScenarioWithHistory(parseValidScenario(findLibraryScenario('log-replication')!.text));
  const { moment, note, question } = result.story.find((step) => step.question?.until === OWN_STEP)!;
  const step = { moment, note, question: withoutStepLabel(question) };
  expect(decodeStory(encodeStory([step]))).toEqual([{ moment, note, question }]);
  const position = { at: 0, after: 0 };
  const notes = [{ ...position, note, question: step.question }];
  const recorded = recordScenario({ run: { ...result.run, commands: [] }, end: position, title: 'A copy', notes });
  const [exported] = parseValidScenario(writeScenario(recorded)).steps;
  expect(exported!.question!.until).toBe(exported!.label);
});

test('the timeline of a stale read begins before the write that the read missed', () => {
  const { steps } = loadAsLesson('stale-read').lesson;
  const write = steps.findIndex(({ text }) => text.startsWith('C2 writes x=2'));
  const beforeWrite = steps[write - 1]!.startMarker;
  expect(steps[write]!.question!.answerSlide!.since).toBe(beforeWrite);
  expect(steps[write + 1]!.slide!.since).toBe(beforeWrite);
});
