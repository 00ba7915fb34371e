import { describe, expect, test } from 'vitest';
import { readMetadata, type FileMetadata } from '../../formats/scenario/metadata.ts';
import { readScenario, runScenarioWithHistory } from '../../formats/scenario/index.ts';
import { decodeStory, encodeStory } from '../../formats/link/payload/story.ts';
import { OWN_STEP, withoutRevealStepLabel } from '../../formats/scenario/deciding-step.ts';
import { recordScenario } from '../../formats/scenario/file/recorder.ts';
import { writeScenario } from '../../formats/scenario/file/writer.ts';
import { parseValidScenario } from '../../formats/scenario/testing/scenarios.ts';
import { findLibraryScenario, SCENARIO_LIBRARY } from '../scenarios/index.ts';
import type { Moment } from '../../history/index.ts';
import { isBefore } from '../../history/record/moment.ts';
import { lessonFromScenario } from './from-scenario.ts';
import { type Slide, slidesOf } from './slides.ts';
import { stepMarker } from './step-marker.ts';

// Converts a library scenario to the lesson that is used to present it, and resolves the lesson's markers to moments.

function loadAsLesson(name: string, skippedSteps: readonly string[] = []) {
  const { text } = findLibraryScenario(name)!;
  const parseResult = readScenario(text);
  if (!parseResult.ok) throw new Error(name);
  const { result } = runScenarioWithHistory(parseResult.scenario);
  // `story` lists the scenario's notes and questions, and `markers` maps each label in the scenario to its moment.
  const { story, markers, end } = result;
  const moments = new Map<string, Moment>([...Object.entries(markers), ['end', end]]);
  story.forEach(({ moment }, i) => moments.set(stepMarker(i), moment));
  const metadata = readMetadata(JSON.parse(text) as FileMetadata);
  return {
    lesson: lessonFromScenario(metadata, text, result, skippedSteps)!,
    momentAt: (marker: string) => moments.get(marker)!,
  };
}

/** Returns the words of four or more letters, and the names and numbers, such as S1 and x=2. */
const keywordsOf = (text: string): readonly string[] => text.toLowerCase().match(/\p{L}*=?\d+|\p{L}{4,}/gu) ?? [];

/** Counts the different keywords of a text that `earlierText` doesn't have. */
function countNewKeywords(text: string, earlierText: string): number {
  const knownWords = new Set(keywordsOf(earlierText));
  return new Set(keywordsOf(text).filter((word) => !knownWords.has(word))).size;
}

const SLIDE_PROBLEMS: Readonly<Record<string, (slide: Slide, previous: Slide | undefined, title: string) => boolean>> =
  {
    'has no headline of its own': ({ headline }, _, title) => headline === title || headline === 'The answer',
    'repeats the previous headline': ({ headline }, previous) => headline === previous?.headline,
    'has a headline that continues its caption': ({ headline }) => /^S\d+ then\b/.test(headline),
    // Logs and timelines are still blank when a story introduces its servers.
    'opens the story on a view that its text is not about': ({ headline, caption, focus: { views } }, previous) =>
      previous === undefined &&
      ['logs', 'timeline'].includes(views.join()) &&
      !/\blogs?\b|entr(y|ies)|commit|configuration|timeout/i.test(`${headline} ${caption}`),
    // A question fills the footer by itself.
    'has no caption': ({ kind, caption }) => kind !== 'question' && caption === '',
    'repeats its headline in its caption': ({ headline, caption }) =>
      caption !== '' && (caption.includes(headline) || countNewKeywords(caption, headline) < 2),
    'explains an answer with logs that it does not show': ({ kind, caption, focus: { views } }) =>
      kind === 'answer' && /\blogs?\b/.test(caption) && !views.includes('logs') && !views.includes('replicas'),
  };

describe.each(SCENARIO_LIBRARY.map(({ name }) => name))('the slides of %s', (name) => {
  const { lesson, momentAt } = loadAsLesson(name);
  const slides = slidesOf(lesson);

  test('never go back in time', () => {
    const moments = slides.map(({ marker }) => momentAt(marker));
    expect(moments).not.toContain(undefined);
    expect(moments.filter((moment, i) => i > 0 && isBefore(moment, moments[i - 1]!))).toEqual([]);
  });

  test('each make their own point', () => {
    const problems = slides.flatMap((slide, i) =>
      Object.entries(SLIDE_PROBLEMS)
        .filter(([, hasProblem]) => hasProblem(slide, slides[i - 1], lesson.title))
        .map(([problem]) => `“${slide.headline}” ${problem}`),
    );
    expect(problems).toEqual([]);
  });
});

test('a question about the deciding vote plays until the leader is elected', () => {
  const { lesson } = loadAsLesson('normal-election');
  const { question } = lesson.steps.find((step) => step.question?.text.startsWith('Which reply'))!;
  expect(question!.playUntilMarker).toBe('leads');
  expect(question!.answerSlide!.headline).toContain('S1 becomes the leader');
  expect(lesson.steps.map(({ text }) => text).join(' ')).not.toContain('still a candidate');
});

test('a merged note moves to the speaker notes, unless a plan skips the question', () => {
  const { steps } = loadAsLesson('figure-7').lesson;
  expect(steps.slice(0, 2).map(({ id }) => id)).toEqual(['step 1', 'step 3']);
  expect(steps[0]!.speakerNotes).toContain('five of the seven votes');
  expect(loadAsLesson('figure-7', ['step 1']).lesson.steps[1]!.id).toBe('step 2');
});

test.each([
  ['S1 is the leader. Homework: read section 5.2 by Friday.', undefined],
  ['The other four elect a new leader. Only S2 has x=1 in its log.', undefined],
  ['S1 wins. The run goes on.', 'later'],
])('the note “%s” is presented whole after a question that plays until %s', (note, until) => {
  const ask = { question: 'Will S1 win?', answers: [{ text: 'Yes', right: true }, { text: 'No' }], until };
  const steps = [
    { do: 'timeout', server: 'S1', ask },
    { when: { condition: 'leaderElected' }, note },
    { after: 100, label: 'later' },
  ];
  const text = JSON.stringify({ raftarium: 1, title: 'Mine', steps });
  const scenario = parseValidScenario(text);
  const slides = slidesOf(lessonFromScenario(scenario, text, runScenarioWithHistory(scenario).result)!);
  expect(slides.map(({ kind }) => kind)).toEqual(['question', 'answer', 'statement']);
  expect(`${slides[2]!.headline}. ${slides[2]!.caption}`).toBe(note);
});

test('a note that adds to an answer keeps its slide and its headline', () => {
  const slides = slidesOf(loadAsLesson('snapshot-keeps-suffix').lesson);
  const answer = slides.findIndex(({ kind }) => kind === 'answer');
  expect(slides[answer]!.headline).toMatch(/^Answer: /);
  expect(slides[answer + 1]!.caption).toContain('In the paper');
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
  expect(momentAt(question.playUntilMarker)).toEqual(momentAt('three-of-five'));
  expect(question).toMatchObject({
    answerSlide: { focus: { views: ['replicas'] } },
  });
});

test('a question that its own step decides keeps that meaning in a link and in an exported scenario', () => {
  const { result } = runScenarioWithHistory(parseValidScenario(findLibraryScenario('log-replication')!.text));
  const { moment, note, question } = result.story.find((step) => step.question?.until === OWN_STEP)!;
  const step = { moment, note, question: withoutRevealStepLabel(question) };
  expect(decodeStory(encodeStory([step]))).toEqual([{ moment, note, question }]);
  const position = { at: 0, eventsAtTime: 0 };
  const notes = [{ ...position, note, question: step.question }];
  const recorded = recordScenario({ run: { ...result.run, commands: [] }, end: position, title: 'A copy', notes });
  const [exported] = parseValidScenario(writeScenario(recorded)).steps;
  expect(exported!.question!.until).toBe(exported!.label);
});

test('the timeline of a stale read begins before the write that the read missed', () => {
  const { steps } = loadAsLesson('stale-read').lesson;
  const write = steps.findIndex(({ text }) => text.startsWith('C2 writes x=2'));
  const beforeWrite = steps[write - 1]!.startMarker;
  expect(steps[write]!.question!.answerSlide!.showEventsSinceMarker).toBe(beforeWrite);
  expect(steps[write + 1]!.slide!.showEventsSinceMarker).toBe(beforeWrite);
});
