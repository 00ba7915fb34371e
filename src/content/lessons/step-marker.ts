import type { RunMarker } from './types.ts';

/**
 * Returns a name (a marker) for the moment of a scenario's note or question. `step` counts from 0. The name can't clash
 * with the labels that authors give to steps, which contain no spaces.
 */
export const stepMarker = (step: number): RunMarker => `step ${step + 1}`;
