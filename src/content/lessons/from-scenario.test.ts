import { expect, test } from 'vitest';
import { readMetadata, type FileMetadata } from '../../formats/scenario/metadata.ts';
import { readScenario, runScenarioWithHistory } from '../../formats/scenario/index.ts';
import { findLibraryScenario, SCENARIO_LIBRARY } from '../scenarios/index.ts';
import type { Moment } from '../../history/index.ts';
import { isBefore } from '../../history/record/moment.ts';
import { stepMarker, lessonFromScenario } from './from-scenario.ts';

// Scenarios of the library as a class goes through them: their questions are blocked until they are decided.

function told(name: string) {
  const { text } = findLibraryScenario(name)!;
  const read = readScenario(text);
  if (!read.ok) throw new Error(name);
  const { result } = runScenarioWithHistory(read.scenario);
  const { story, markers, end } = result;
  const moments = new Map<string, Moment>([...Object.entries(markers), ['end', end]]);
  story.forEach(({ moment }, i) => moments.set(stepMarker(i), moment));
  const about = readMetadata(JSON.parse(text) as FileMetadata);
  return { lesson: lessonFromScenario(about, text, result)!, momentAt: (place: string) => moments.get(place)! };
}

test.each(SCENARIO_LIBRARY.map(({ name }) => name))('%s never leads back in time', (name) => {
  const { lesson, momentAt } = told(name);
  const markers = lesson.steps.flatMap(({ at, question }) => [at!, ...(question ? [question.until] : [])]);
  const moments = markers.map(momentAt);
  expect(moments).not.toContain(undefined);
  expect(moments.filter((moment, i) => i > 0 && isBefore(moment, moments[i - 1]!))).toEqual([]);
});

test('a question about the deciding vote plays until the leader is elected', () => {
  const { lesson } = told('normal-election');
  const asked = lesson.steps.findIndex(({ question }) => question?.text.startsWith('Which reply'));
  expect(lesson.steps[asked]!.question!.until).toBe('leads');
  expect(lesson.steps[asked + 1]!.text).toContain('becomes the leader of term 1');
  expect(lesson.steps.map(({ text }) => text).join(' ')).not.toContain('still a candidate');
});

test('of Figure 8 it is asked before the count commits', () => {
  const { lesson, momentAt } = told('figure-8');
  const { at } = lesson.steps.find(({ question }) => question !== undefined)!;
  expect(isBefore(momentAt(at!), momentAt('counted'))).toBe(true);
});
