/** The entry point for explanations. It is separate from history's own, because the worker loads it on demand. */
export { explain } from './explain.ts';
export { serverKnowledge } from './knowledge.ts';
