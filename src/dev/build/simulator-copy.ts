/**
 * Keeps the simulator out of the first download. Some lazy pages read scenario files, and the definitions of a scenario's
 * verbs and expectations include the code that runs them. A module can't be split between chunks, so the parts of the
 * simulator that only this code uses would be added to the modules of the first chunk.
 */
import type { Plugin } from 'vite';

const COPY_SUFFIX = '?lazy-copy';
const SCENARIO_CODE = /\/src\/formats\/scenario\/(?:verbs|expectations)\//;
const SIMULATOR_CODE = /\/src\/(?:raft|linearizability|sim|history)\//;

/** Gives the verbs and expectations their own copy of the simulator's modules, which have no state. */
export const simulatorCopy: Plugin = {
  name: 'simulator-copy',
  apply: 'build',
  enforce: 'pre',
  async resolveId(source, importer = '') {
    if (!importer.endsWith(COPY_SUFFIX) && !SCENARIO_CODE.test(importer)) return null;
    const resolved = await this.resolve(source, importer.replace(COPY_SUFFIX, ''));
    if (resolved === null || !SIMULATOR_CODE.test(resolved.id)) return resolved;
    return { id: resolved.id + COPY_SUFFIX, moduleSideEffects: false };
  },
};
