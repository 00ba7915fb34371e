/** The words of "Break it". */
import { boundsText } from '../../../questions/bounds.ts';
import { checkName, counted } from '../../../narration/index.ts';
import { ruleOff } from '../../../narration/rulesOff.ts';
import {
  allowedIn,
  type Level,
  queryIn,
  type Round,
  type Score,
  type SearchState,
  stepsLeft,
} from '../../../store/asking/index.ts';
import { catalog } from '../../../store/index.ts';
import { outcomeOf, ruleName, steps } from '../words.ts';

const hinted = (hints: number): string => (hints === 0 ? '' : `, ${counted(hints, 'hint', 'hints')}`);

const targetOf = ({ question, property }: Level): string =>
  question.kind === 'breaks' && question.property !== 'any' ? checkName(question.property) : property;

export const words = {
  title: 'Break it',
  sentence: 'One rule is off. You are the network: make Raft fail.',
  loading: 'Loading the levels…',
  levels: 'Levels',
  par: ({ par }: Level) => `Par ${par}`,
  score: (score: Score) => `Solved in ${steps(score.steps)}${hinted(score.hints)}`,
  round: 'The level',
  kicker: (number: number, { level, on }: Round) =>
    `Level ${number} · ${on ? 'All rules are on' : `${ruleName(level.rule)} is off`}`,
  solution: ({ level, run }: Round) =>
    `Break it: ${level.property} in ${steps(run.steps.length)}, without ${ruleOff(level.rule).rule}`,
  choose: (round: Round) => `Choose step ${round.run.steps.length + 1} of at most ${allowedIn(round.level)}`,
  at: (server: number) => `At S${server}`,
  idle: 'No step within the bounds changes it now.',
  within: (round: Round) => `At most: ${boundsText(queryIn(round).bounds)}.`,
  hint: 'Hint',
  takeBack: 'Take back',
  anew: 'Start over',
  allOn: 'Now with all rules on',
  nextLevel: 'Next level',
  tried: 'Can the search break it?',
} as const;

export function standingOf(round: Round): { readonly title: string; readonly detail: string } {
  const { level, on, run, isBroken, hints, next } = round;
  const { label, help } = ruleOff(level.rule);
  if (isBroken) {
    const over = run.steps.length - level.par;
    return {
      title: `You broke ${targetOf(level)} in ${steps(run.steps.length)}: ${over === 0 ? 'par' : `${over} over par`}${hinted(hints)}.`,
      detail: `${run.broken} The rule that prevents it: ${help}`,
    };
  }
  if (stepsLeft(round) === 0 || next.length === 0)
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
    : { title: `Break ${targetOf(level)}. Par is ${steps(level.par)}.`, detail: `${promise}In this level: ${label}.` };
}

export function hintText(search: SearchState): string {
  const { kind, title, detail } = outcomeOf(search);
  const ahead = search.found?.steps.slice(search.query.after?.length) ?? [];
  if (ahead[0]) return `Hint: ${ahead[0].says}. From here it takes ${steps(ahead.length)}.`;
  if (kind === 'searching') return 'Looking for a way from here…';
  return kind === 'none'
    ? `No way from here breaks it in ${steps(search.query.bounds.steps)}. Take a step back.`
    : `${title} ${detail}`;
}
