/** Generates correct and wrong answers to lesson questions. */
import type { LessonAnswer, AnswerPrompt, LessonQuestion } from '../types.ts';

export function rightAnswer(prompt: AnswerPrompt): LessonAnswer {
  switch (prompt.kind) {
    case 'choice':
      return { kind: 'choice', option: prompt.answers.findIndex(({ right }) => right) };
    case 'server':
      return { kind: 'server', servers: prompt.right };
    case 'message':
      return { kind: 'message', message: prompt.right[0]! };
    case 'entry':
      return { kind: 'entry', ...prompt.right[0]! };
    case 'log':
      return { kind: 'log', log: ` ${prompt.right}` };
    case 'number':
      return { kind: 'number', number: prompt.right };
  }
}

/** Returns the wrong answers that have their own feedback, followed by some that don't. */
export function wrongAnswers(prompt: AnswerPrompt, clusterSize: number): readonly LessonAnswer[] {
  const serverIds = Array.from({ length: clusterSize }, (_, i) => i + 1);
  switch (prompt.kind) {
    case 'choice':
      return prompt.answers.flatMap(({ right }, option) => (right ? [] : [{ kind: 'choice', option }]));
    case 'server': {
      const anticipatedAnswers = (prompt.wrong ?? []).map(({ answer }) => [answer].flat());
      const otherAnswers = [...serverIds.map((server) => [server]), serverIds].filter(
        (ids) => !isSameSet(ids, prompt.right),
      );
      return [...anticipatedAnswers, ...otherAnswers].map((ids) => ({ kind: 'server', servers: ids }));
    }
    case 'message':
      return serverIds
        .map((from) => ({ type: 'AppendEntries' as const, from, to: (from % clusterSize) + 1 }))
        .filter((message) => !prompt.right.some((right) => right.from === message.from && right.to === message.to))
        .map((message) => ({ kind: 'message', message }));
    case 'entry':
      return serverIds
        .filter((server) => !prompt.right.some((entry) => entry.server === server && entry.index === 1))
        .map((server) => ({ kind: 'entry', server, index: 1 }));
    case 'log':
      return [...(prompt.wrong ?? []).map(({ answer }) => answer), `${prompt.right} 99`].map((log) => ({
        kind: 'log',
        log,
      }));
    case 'number':
      return [...(prompt.wrong ?? []).map(({ answer }) => answer), prompt.right + 1000].map((number) => ({
        kind: 'number',
        number,
      }));
  }
}

const isSameSet = (a: readonly number[], b: readonly number[]) =>
  a.length === b.length && a.every((item) => b.includes(item));

export const rightObservation = ({ observation }: LessonQuestion): number =>
  observation!.answers.findIndex(({ right }) => right);
export const wrongObservation = ({ observation }: LessonQuestion): number =>
  observation!.answers.findIndex(({ right }) => !right);
