/** Draws the question and answer slides of all lessons and scenarios, and checks that they show their subject. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test } from 'vitest';
import { lessonFromScenario } from '#content/lessons/from-scenario.ts';
import { slidesOf } from '#content/lessons/slides.ts';
import { sweptLessons, sweptScenarios } from '#dev/testing/release/swept-content.ts';
import { SlideView } from './SlideView.tsx';
import { createSceneLoader, loadRun } from './testing/lesson-scenes.ts';
import { drawnTokens, findMessageMentions, findStateMentions, findUndrawn } from './testing/mentions.ts';
import type { Slide } from '#content/lessons/slides.ts';
import type { AnswerPrompt, Lesson } from '#content/lessons/types.ts';

/** Returns a function that draws one of the lesson's slides and lists what its picture shows. */
async function createSlideReader(lesson: Lesson) {
  const loadScene = await createSceneLoader(lesson);
  return async (slide: Slide) => {
    const scene = await loadScene(slide);
    return drawnTokens(renderToStaticMarkup(createElement(SlideView, { lesson, slide, scene })));
  };
}

/** Lists what a student clicks or reads to give the correct answer. */
function answerTokens(prompt: AnswerPrompt): string[] {
  switch (prompt.kind) {
    case 'server':
      return prompt.correctAnswer.map((server) => `server:${server}`);
    case 'entry':
      return prompt.correctAnswer.map(({ server, index }) => `entry:${server}:${index}`);
    case 'message':
      return prompt.correctAnswer.map(({ type, from, to }) => `message:${type}:${from}:${to}`);
    case 'log':
      return [`log:${prompt.server}`];
    default:
      return [];
  }
}

/** Returns one line for each question that mentions something that its slide doesn't draw. */
async function findProblems(lesson: Lesson): Promise<string[]> {
  const readSlide = await createSlideReader(lesson);
  const slides = slidesOf(lesson);
  const problems: string[] = [];
  for (const [i, slide] of slides.entries()) {
    if (slide.kind !== 'question') continue;
    const { text, prompt } = slide.question!;
    const drawn = await readSlide(slide);
    const undrawn = [
      ...findUndrawn(findStateMentions(`${slide.headline} ${slide.caption} ${text}`), drawn),
      // A question may be about a message that has not been sent yet, so the answer's picture counts too.
      ...findUndrawn(findMessageMentions(text), [...drawn, ...(await readSlide(slides[i + 1]!))]),
      ...answerTokens(prompt).filter((token) => !drawn.includes(token)),
    ];
    if (undrawn.length > 0) problems.push(`${lesson.steps[slide.step]!.id}: ${undrawn.join(', ')}`);
  }
  return problems;
}

describe('everything that a question mentions is drawn', { tags: ['slow'] }, () => {
  test.each(sweptLessons())('in the lesson $id', async (lesson) => {
    const problems = await findProblems(lesson);
    expect(problems, problems.join('; ')).toEqual([]);
  });

  test.each(sweptScenarios())('in the scenario $name', async ({ text }) => {
    const scenario = (await loadRun({ text }))!;
    const problems = await findProblems(lessonFromScenario(scenario, text, scenario.result)!);
    expect(problems, problems.join('; ')).toEqual([]);
  });
});

test('the check reports exactly the things that are mentioned but not drawn', () => {
  const mentions = findStateMentions('After S1 applies entry 2 of S3’s log, what is in its state machine?');
  const drawn = drawnTokens('<g data-draws="server:1 term:1"/><g data-draws="log:1"/><g data-draws="entry:1:21"/>');
  expect(findUndrawn(mentions, drawn)).toEqual(['S3', 'S3’s log', 'entry 2', 'state machine']);
});
