/** What the page says of a search. A "no" always names what was covered, and never says "impossible". */
import { pluralize, formatClock, formatCount } from '../../../narration/index.ts';
import { brokenRuleText } from '../../../narration/rules/broken-rules.ts';
import { definitionFor, queryText, statesText } from '../../../model-checker/text.ts';
import type { MutantId } from '../../../raft/mutants/index.ts';
import type {
  ModelCheckBounds,
  ModelCheckRequest,
  ModelCheckState,
  ModelCheckStart,
} from '../../store/model-checker/index.ts';

export const stepCountText = (count: number): string => pluralize(count, 'step', 'steps');
export const ruleName = (id: MutantId): string => `${brokenRuleText(id).rule} (${brokenRuleText(id).short})`;

export const modelCheckerText = {
  title: 'Can this happen?',
  sentence: 'The search tries every order of events, within your bounds.',
  suggestions: 'Try one of these',
  searching: 'Searching. Escape stops it.',
  answer: 'Answer',
  waiting: 'Looking at the cluster…',
  noSearch: 'This cannot be searched.',
  intro: 'A run shows one future. Ask about all of them.',
  how: 'The servers of the search run the same code as those on the stage. It tries short runs first, so the run that it finds is a shortest one. You can play that run, and share it.',
  before: 'Asked before',
  stop: 'Stop',
  goOn: 'Go on',
  anew: 'Start over',
  raise: 'Raise the bounds',
  lower: 'Lower the bounds',
  overlap: 'Let messages overlap',
  withRule: 'Search with the rule on',
  show: 'Show',
  old: 'This answer is for what the form said before. Search again for the new one.',
  covered: 'What is covered',
  notCovered: 'What is not',
  beyond: 'Runs beyond these bounds, and what only slow disks or clocks bring about.',
  grain: ({ flights }: ModelCheckBounds) =>
    flights === 0
      ? 'Messages that overlap, such as an answer that arrives a term late.'
      : `More than ${pluralize(flights, 'message', 'messages')} in flight while other things happen.`,
  needed: (rule: MutantId) => `Is ${ruleName(rule)} needed?`,
  need: {
    progress: 'Yes, but not for the five safety properties.',
    beyond: 'Yes, in runs that this search does not reach.',
  },
  withoutIt: (why: string) => `Without it: ${why}`,
  scenario: 'Play the scenario that shows it',
  next: 'What could come next?',
  prospects: (count: number) =>
    count === 0
      ? 'Nothing can change within two steps.'
      : `${pluralize(count, 'thing', 'things')} can be different within two steps.`,
  about: { leader: 'Who leads', commit: 'commitIndex', log: 'Logs', vote: 'Votes', role: 'Roles', term: 'Terms' },
} as const;

export function startText(start: ModelCheckStart): string {
  switch (start.kind) {
    case 'moment':
      return `the run at ${formatClock(start.moment.now)} s`;
    case 'small':
      return 'three new servers';
    case 'logs':
      return pluralize(start.logs.length, 'new server', 'new servers');
    case 'claim':
      return 'the cluster of the claim';
    case 'rule':
      return start.on ? 'a cluster with all rules on' : `a cluster without ${brokenRuleText(start.rule).rule}`;
  }
}

export function requestText({ start, question }: ModelCheckRequest): string {
  const off = start.kind === 'rule' && !start.on ? start.rule : start.off;
  return off ? `Without ${ruleName(off)}: ${queryText(question)}` : queryText(question);
}

export interface SearchOutcomeText {
  readonly kind: 'searching' | 'found' | 'none' | 'unfinished';
  readonly title: string;
  readonly detail: string;
}

export function describeOutcome({ phase, progress, query, problem, found }: ModelCheckState): SearchOutcomeText {
  const { result, depth } = progress;
  const most = query.bounds.steps;
  const step = most === Infinity ? `step ${depth + 1}` : `step ${depth + 1} of ${most}`;
  const checked =
    depth === 0
      ? 'No step is fully checked.'
      : `Runs of up to ${stepCountText(depth)} are checked, longer ones are not.`;
  const unfinished = (why: string): SearchOutcomeText => ({
    kind: 'unfinished',
    title: 'Not finished.',
    detail: `${why} ${checked}`,
  });
  if (phase === 'failed')
    return progress.states > 0
      ? unfinished(problem)
      : { kind: 'unfinished', title: modelCheckerText.noSearch, detail: problem };
  if (phase === 'searching') return { kind: 'searching', title: `Searching: ${step}`, detail: 'None found so far.' };
  if (result === null) return unfinished(`It was stopped in ${step}.`);
  switch (result.kind) {
    case 'unfinished':
      return unfinished(`In ${step} it had no room for more states.`);
    case 'none': {
      const detail = result.exhausted
        ? 'Every state within the bounds is checked: more steps reach no new one. That is no proof for wider bounds.'
        : `Every run of up to ${stepCountText(most)} is checked. That is no proof for longer runs.`;
      return { kind: 'none', title: 'No, within these bounds.', detail };
    }
    case 'found': {
      const { length } = result.witness.steps;
      const run = result.shortest ? 'Here is the shortest run' : 'Here is a run';
      return {
        kind: 'found',
        title: length === 0 ? 'Yes. It is so already.' : `Yes. ${run}: ${stepCountText(length)}.`,
        detail: found?.broken || (result.shortest ? definitionFor(query.question) : 'There may be a shorter one.'),
      };
    }
  }
}

/** "40,671 states in 0.9 s, 45,000 a second". A rate over less than a quarter of a second says nothing. */
export function countsText({ progress, took }: ModelCheckState): string {
  const seen = `${statesText(progress.states)} in ${took < 100 ? 'less than 0.1' : (took / 1000).toFixed(1)} s`;
  const rate = Number(((progress.states / took) * 1000).toPrecision(2));
  return took < 250 ? seen : `${seen}, ${formatCount(Math.round(rate))} a second`;
}
