/** Questions and the three endings as sentences. */
import { claimNamed } from '../explorer/claims/index.ts';
import { wayOf } from '../sim/clients/ways.ts';
import { checkName } from '../sim/checks/index.ts';
import { conditionNamed } from '../sim/conditions/index.ts';
import type { NamedCondition } from '../sim/conditions/parse.ts';
import { counted } from '../sim/english.ts';
import { boundsText } from './bounds.ts';
import type { Bounds, Progress, Question, Sought } from './types.ts';

/** Put so that a run that is found answers it with "yes". */
export function questionText(question: Question): string {
  const before = question.without ? ` before ${conditionText(question.without)}` : '';
  if (question.kind !== 'claim') return `Can ${soughtText(question)}${before}?`;
  const { says, holds } = claimNamed(question.claim);
  return `Does any run ${holds === 'can' ? 'show' : 'refute'} this${before}? “${says}”`;
}

const conditionText = ({ name, args }: NamedCondition): string => conditionNamed(name)!.words.sentence(args);

function soughtText(sought: Exclude<Sought, { kind: 'claim' }>): string {
  switch (sought.kind) {
    case 'entryLost':
      return `entry ${sought.index}${sought.term === undefined ? '' : ` of term ${sought.term}`} still be lost`;
    case 'committedLost':
      return 'a committed entry be lost';
    case 'wins':
      return `S${sought.server} still win an election${sought.lacking === undefined ? '' : ` without entry ${sought.lacking}`}`;
    case 'breaks':
      return `${sought.property === 'any' ? 'a safety property' : checkName(sought.property)} be broken`;
    case 'staleRead':
      return `a client read an old value${sought.way === undefined ? '' : ` ${wayOf(sought.way).how}`}`;
    case 'condition':
      return `it happen that ${conditionText(sought.condition)}`;
    case 'expect':
      return `${JSON.stringify(sought.expect)} ${sought.not ? 'fail' : 'come true'}`;
    case 'logs':
      return 'these logs come about';
  }
}

/** "3,141 states" */
export const statesText = (states: number): string =>
  `${states.toLocaleString('en-US')} ${states === 1 ? 'state' : 'states'}`;

/** A search without an ending was stopped. */
export function endingText({ ending, states, depth }: Progress, bounds: Bounds): string {
  if (ending?.kind === 'found') {
    const { length } = ending.found.steps;
    if (length === 0) return 'Yes. It is so already.';
    const steps = counted(length, 'step', 'steps');
    return ending.shortest
      ? `Yes. Here is the shortest run, of ${steps}.`
      : `Yes. Here is a run of ${steps}. There may be a shorter one.`;
  }
  if (ending?.kind === 'none') {
    const beyond = ending.exhausted ? 'more steps reach no other' : 'longer runs are not checked';
    return `No, within these bounds: ${boundsText(bounds)}. That covers ${statesText(states)}, and ${beyond}.`;
  }
  const why = ending === null ? 'it was stopped after' : 'it has no room for more than';
  return `Not finished: ${why} ${statesText(states)}. No run of up to ${counted(depth, 'step', 'steps')} shows it.`;
}
