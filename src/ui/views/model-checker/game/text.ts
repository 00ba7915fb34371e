/**
 * The text of the "Break it" game, in which a round is one attempt to violate a safety property with a rule turned off.
 * As in golf, "par" is the target: the number of steps in the shortest solution.
 */
import { boundsText } from '../../../../model-checker/bounds.ts';
import { nameOfCheck, pluralize } from '../../../../narration/index.ts';
import { disabledRuleText } from '../../../../narration/rules/disabled-rule-text.ts';
import {
  getStepLimit,
  type GameLevel,
  toGameRoundRequest,
  type GameRound,
  type GameScore,
  type ModelCheckState,
  getStepsLeft,
} from '../../../store/model-checker/index.ts';
import { catalog } from '../../../store/index.ts';
import { describeOutcome, ruleName, stepCountText } from '../text.ts';

const hintCountSuffix = (hints: number): string => (hints === 0 ? '' : `, ${pluralize(hints, 'hint', 'hints')}`);

const targetPropertyName = ({ query: question, propertyLabel }: GameLevel): string =>
  question.kind === 'violatesProperty' && question.property !== 'any' ? nameOfCheck(question.property) : propertyLabel;

export const gameText = {
  title: 'Break it',
  subtitle: 'One rule is turned off. Control the network and the servers to make Raft fail.',
  loading: 'Loading the levels…',
  levels: 'Levels',
  level: ({ rule }: GameLevel) => `No ${ruleName(rule)}`,
  par: ({ shortestStepCount }: GameLevel) => `Par ${shortestStepCount}`,
  score: (score: GameScore) => `Solved in ${stepCountText(score.steps)}${hintCountSuffix(score.hints)}`,
  round: 'Current level',
  levelOverline: (number: number, { level, areAllRulesOn }: GameRound) =>
    `Level ${number} · ${areAllRulesOn ? 'All rules are on' : `The ${ruleName(level.rule)} is turned off`}`,
  solution: ({ level, run }: GameRound) =>
    `Break it: ${level.propertyLabel} violated in ${stepCountText(run.steps.length)} without the ${disabledRuleText(level.rule).requirementName}`,
  chooseStep: (round: GameRound) => `Choose step ${round.run.steps.length + 1} of at most ${getStepLimit(round.level)}`,
  stepsAtServer: (server: number) => `Steps at S${server}`,
  noStepsAtServer: 'No step within the bounds affects this server right now.',
  bounds: (round: GameRound) => `Bounds: ${boundsText(toGameRoundRequest(round).bounds)}.`,
  hint: 'Hint',
  undo: 'Undo',
  startOver: 'Start over',
  tryWithAllRulesOn: 'Try with all rules on',
  nextLevel: 'Next level',
  checkerResult: 'Can the model checker find a violation?',
} as const;

export function describeRound(round: GameRound): { readonly title: string; readonly detail: string } {
  const { level, areAllRulesOn, run, violatesProperty, hintsUsed, nextSteps } = round;
  const { label, help } = disabledRuleText(level.rule);
  if (violatesProperty) {
    const stepsOverPar = run.steps.length - level.shortestStepCount;
    const score = stepsOverPar === 0 ? 'on par' : `${stepsOverPar} over par`;
    return {
      title: `You broke ${targetPropertyName(level)} in ${stepCountText(run.steps.length)} (${score}${hintCountSuffix(hintsUsed)}).`,
      detail: `${run.violationText} How Raft prevents this: ${help}`,
    };
  }
  if (getStepsLeft(round) === 0 || nextSteps.length === 0)
    return {
      title: `You did not break ${targetPropertyName(level)}.`,
      detail: 'The limits of this level don’t allow any more steps. Undo some steps, or start over.',
    };
  const statement = catalog.checks.find((check) => check.label === level.propertyLabel)?.statement;
  const guarantee = statement === undefined ? '' : `Raft’s guarantee: ${statement} `;
  return areAllRulesOn
    ? {
        title: `Now try to break ${targetPropertyName(level)} with all rules on.`,
        detail: `${guarantee}Try repeating your solution. Any step that the rule forbids is no longer available.`,
      }
    : {
        title: `Break ${targetPropertyName(level)}. Par is ${stepCountText(level.shortestStepCount)}.`,
        detail: `${guarantee}The bug in this level: ${label}.`,
      };
}

export function hintText(search: ModelCheckState): string {
  const { kind, title, detail } = describeOutcome(search);
  const remainingSteps = search.foundRun?.steps.slice(search.query.priorSteps?.length) ?? [];
  if (remainingSteps[0])
    return `Hint: ${remainingSteps[0].description}. The shortest solution from here takes ${stepCountText(remainingSteps.length)}.`;
  if (kind === 'searching') return 'Searching for a solution…';
  return kind === 'none'
    ? `There is no solution from here within ${stepCountText(search.query.bounds.steps)}. Undo a step.`
    : `${title} ${detail}`;
}
