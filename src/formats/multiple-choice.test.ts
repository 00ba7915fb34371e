import { expect, test } from 'vitest';
import { correctExplanation, correctOptions, gradeOption, optionText } from './multiple-choice.ts';

const wrong = { text: 'Yes', misconception: 'Any copy is enough.', because: 'It takes a majority.', proof: 'lost' };
const right = { text: 'No', detail: 'One copy is a minority.', right: true, because: 'One of three is too few.' };

test('a right option gets no feedback, even though it has an explanation', () => {
  expect(gradeOption(right)).toEqual({ right: true, wrong: null });
});

test('a wrong option gets its misconception, explanation and proof as feedback', () => {
  const { text: _, ...feedback } = wrong;
  expect(gradeOption(wrong)).toEqual({ right: false, wrong: feedback });
});

test('an option is wrong by default, with empty feedback', () => {
  expect(gradeOption({ text: 'Maybe' })).toStrictEqual({ right: false, wrong: { misconception: '', because: '' } });
});

test('the first right option explains the solution', () => {
  const alsoRight = { text: 'Not yet', right: true, because: 'It needs another copy.' };
  const answers = [wrong, right, alsoRight];
  expect(correctOptions({ answers })).toEqual([right, alsoRight]);
  expect(correctExplanation({ answers })).toBe(right.because);
  expect(correctExplanation({ answers: [wrong] })).toBe('');
});

test('the text of an option includes its second line', () => {
  expect(optionText(right)).toBe('No. One copy is a minority.');
  expect(optionText(wrong)).toBe('Yes');
});
