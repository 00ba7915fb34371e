import { FIRST_CLIENT } from '../commands/params.ts';
import { defineCondition } from './define.ts';

const WORDS = { done: 'hears its answer', unknown: 'is left without an answer', any: 'stops waiting' } as const;

export const clientFinishes = defineCondition({
  id: 'clientFinishes',
  params: [
    { name: 'client', type: 'client', label: 'Client' },
    { name: 'outcome', type: 'choice', label: 'Outcome', choices: Object.keys(WORDS), default: 'done' },
  ],
  words: {
    label: 'a given client hears its answer',
    sentence: ({ client = FIRST_CLIENT, outcome }) => `client C${client} ${WORDS[outcome as keyof typeof WORDS]}`,
  },
  holds: (_, { id, operation }, { client = FIRST_CLIENT, outcome }) =>
    operation?.returnedBy === id && operation.client === client && (outcome === 'any' || operation.outcome === outcome),
});
