/** The entry point for explanations. It is separate from `history/index.ts`, because the worker loads it on demand. */
export { explain } from './explain.ts';
export { serverKnowledge } from './knowledge.ts';
