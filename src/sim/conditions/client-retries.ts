import { defineCondition } from './define.ts';

export const clientRetries = defineCondition({
  id: 'clientRetries',
  params: [],
  words: {
    label: 'a client sends a request again',
    sentence: () => 'a client sends a request again',
  },
  /** Because it cannot know what became of the last one. Following a redirect is no retry. */
  holds: (_, { id, operation }) => operation?.askedBy === id && operation.search === 'repeats',
});
