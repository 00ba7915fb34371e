import { defineCondition } from './define.ts';
import { executes } from './parts.ts';

export const networkHeals = defineCondition({
  id: 'networkHeals',
  params: [],
  words: {
    label: 'the network is whole again',
    sentence: () => 'the network is whole again',
  },
  holds: ({ cut }, event) => executes(event, 'healAll', 'healLink', 'healOneWay', 'partition') && !cut.includes(1),
});
