import type { RunMarker } from './types.ts';

/**
 * Returns the marker of a scenario's note or question, counting from 0. It can't clash with a scenario's labels, which
 * contain no spaces.
 */
export const stepMarker = (step: number): RunMarker => `step ${step + 1}`;
