/**
 * Says which step reveals a question's answer in links and exported scenarios, which don't keep the labels of steps.
 */
import type { ScenarioQuestion } from './types.ts';

/**
 * A question's `until` is the label of the step that reveals its answer. This value stands for the question's own step.
 * No label can have this form.
 */
export const OWN_STEP = '(this step)';

/**
 * If a later labeled step reveals the answer, returns the question with its answer revealed at the end instead. An
 * `until` of '' means the next step with a note or a question, so it needs no label.
 */
export const withoutRevealStepLabel = (question: ScenarioQuestion | null): ScenarioQuestion | null =>
  question === null || question.until === '' || question.until === OWN_STEP ? question : { ...question, until: 'end' };
