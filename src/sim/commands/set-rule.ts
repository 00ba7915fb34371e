import {
  sortMutants,
  MUTANT_IDS,
  MUTANT_RULES,
  type MutantId,
  rulesWith,
  conflictingMutant,
} from '../../raft/mutants/index.ts';
import { defineCommand } from './define.ts';
import { rejectCommand } from '../command-handlers/preconditions.ts';

export const setRule = defineCommand({
  id: 'setRule',
  label: 'Switch a rule',
  subject: 'rule',
  key: '',
  params: [
    { name: 'rule', type: 'choice', label: 'Rule', choices: MUTANT_IDS, default: MUTANT_IDS[0]! },
    { name: 'state', type: 'choice', label: 'State', choices: ['on', 'off'], default: 'on', unsafe: true },
  ],
  help: 'With a rule off, Raft may break its promises; what comes of it shows what the rule is there for.',
  sentence: ({ rule, state }) =>
    `You switch rule ${MUTANT_RULES[rule as MutantId]} ${state} (${splitCamelCase(rule)}).`,
  name: ({ rule, state }) => `${MUTANT_RULES[rule as MutantId]} ${state}`,
  then: '',
  possible: ({ unsafe }, { rule, state }) => {
    const id = rule as MutantId;
    if (unsafe.includes(id) === (state === 'off')) return rejectCommand('ruleIsSo', { rule: MUTANT_RULES[id], state });
    const rival = state === 'off' ? conflictingMutant(id, unsafe) : undefined;
    return rival === undefined
      ? null
      : rejectCommand('ruleHasRival', { rule: MUTANT_RULES[rival], change: splitCamelCase(rival) });
  },
  /** The rules are those of the paper again when the last one is on: with it on, no server remembers that it was off. */
  apply: (world, { rule, state }) => {
    const id = rule as MutantId;
    const others = world.unsafe.filter((other) => other !== id);
    world.astray ||= state === 'off';
    world.unsafe = state === 'off' ? sortMutants([...others, id]) : others;
    world.options = { ...world.options, rules: rulesWith(world.unsafe) };
  },
});

/** "commits by count" */
export const splitCamelCase = (id: string): string => id.replace(/[A-Z]/g, (capital) => ` ${capital.toLowerCase()}`);
