/** The words of "Break it". */
import { boundsText } from '../../../../model-checker/bounds.ts';
import { checkName, pluralize } from '../../../../narration/index.ts';
import { brokenRuleText } from '../../../../narration/rules/broken-rules.ts';
import {
  getStepLimit,
  type GameLevel,
  toRoundQuery,
  type GameRound,
  type GameScore,
  type ModelCheckState,
  getStepsLeft,
} from '../../../store/model-checker/index.ts';
import { catalog } from '../../../store/index.ts';
import { describeOutcome, ruleName, stepCountText } from '../text.ts';

const hinted = (hints: number): string => (hints === 0 ? '' : `, ${pluralize(hints, 'hint', 'hints')}`);

const targetOf = ({ question, property }: GameLevel): string =>
  question.kind === 'breaks' && question.property !== 'any' ? checkName(question.property) : property;

export const gameText = {
  title: 'Break it',
  sentence: 'One rule is off. You are the network: make Raft fail.',
  loading: 'Loading the levels…',
  levels: 'Levels',
  par: ({ par }: GameLevel) => `Par ${par}`,
  score: (score: GameScore) => `Solved in ${stepCountText(score.steps)}${hinted(score.hints)}`,
  round: 'The level',
  kicker: (number: number, { level, on }: GameRound) =>
    `Level ${number} · ${on ? 'All rules are on' : `${ruleName(level.rule)} is off`}`,
  solution: ({ level, run }: GameRound) =>
    `Break it: ${level.property} in ${stepCountText(run.steps.length)}, without ${brokenRuleText(level.rule).rule}`,
  choose: (round: GameRound) => `Choose step ${round.run.steps.length + 1} of at most ${getStepLimit(round.level)}`,
  at: (server: number) => `At S${server}`,
  idle: 'No step within the bounds changes it now.',
  within: (round: GameRound) => `At most: ${boundsText(toRoundQuery(round).bounds)}.`,
  hint: 'Hint',
  takeBack: 'Take back',
  anew: 'Start over',
  allOn: 'Now with all rules on',
  nextLevel: 'Next level',
  tried: 'Can the search break it?',
} as const;

export function describeRound(round: GameRound): { readonly title: string; readonly detail: string } {
  const { level, on, run, isBroken, hints, next } = round;
  const { label, help } = brokenRuleText(level.rule);
  if (isBroken) {
    const over = run.steps.length - level.par;
    return {
      title: `You broke ${targetOf(level)} in ${stepCountText(run.steps.length)}: ${over === 0 ? 'par' : `${over} over par`}${hinted(hints)}.`,
      detail: `${run.broken} The rule that prevents it: ${help}`,
    };
  }
  if (getStepsLeft(round) === 0 || next.length === 0)
    return {
      title: `${level.property} has held.`,
      detail: 'No step is left within the bounds of this level. Take some back, or start over.',
    };
  const statement = catalog.checks.find((check) => check.label === level.property)?.statement;
  const promise = statement === undefined ? '' : `Raft promises: ${statement} `;
  return on
    ? {
        title: `Try to break ${targetOf(level)} now.`,
        detail: `${promise}Try the same steps: what the rule refuses is no longer offered.`,
      }
    : {
        title: `Break ${targetOf(level)}. Par is ${stepCountText(level.par)}.`,
        detail: `${promise}In this level: ${label}.`,
      };
}

export function hintText(search: ModelCheckState): string {
  const { kind, title, detail } = describeOutcome(search);
  const ahead = search.found?.steps.slice(search.query.after?.length) ?? [];
  if (ahead[0]) return `Hint: ${ahead[0].description}. From here it takes ${stepCountText(ahead.length)}.`;
  if (kind === 'searching') return 'Looking for a way from here…';
  return kind === 'none'
    ? `No way from here breaks it in ${stepCountText(search.query.bounds.steps)}. Take a step back.`
    : `${title} ${detail}`;
}
