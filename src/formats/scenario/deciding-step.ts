/** Says which step decides a question in links and exported scenarios, which don't keep the labels of steps. */
import type { ScenarioQuestion } from './types.ts';

/** In a story, the `until` of a question that its own step decides. No label can have this form. */
export const OWN_STEP = '(this step)';

/** A question that plays until a later labeled step plays until the end instead. */
export const withoutStepLabel = (question: ScenarioQuestion | null): ScenarioQuestion | null =>
  question === null || question.until === '' || question.until === OWN_STEP ? question : { ...question, until: 'end' };
