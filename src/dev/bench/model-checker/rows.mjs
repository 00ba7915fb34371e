// The text that the model checker's benchmarks in Node and in the browser share.

export const FULL_SEARCH_LABEL = 'all cores: 3 servers, 3 terms, 2 writes, 2 messages in flight';

/** @param {import('./model-checker.node.ts').ModelCheckerTiming} timing */
export const formatTiming = ({ states, seconds }) =>
  `${states} states, ${seconds.toFixed(1)} s = ${Math.round(states / seconds / 1000)} k/s`;
