import type { Scene } from '../../../../workers/simulation/scene/types.ts';

/** Removes the conclusions that a picture hides while its question is open. */
export const withoutVerdicts = (scene: Scene): Scene => ({ ...scene, violations: [], linearizability: null });
