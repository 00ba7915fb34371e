// Decides when each stage is built.
import { STAGES } from './plan.mjs';

/** @typedef {import('./plan.mjs').StageName} StageName */
/** @typedef {import('./plan.mjs').StageResult} StageResult */

/**
 * @typedef {object} ScheduleOptions
 * @property {ReturnType<typeof import('./cache.mjs').openStageCache>} cache
 * @property {(name: StageName, earlierResults: Record<string, StageResult>) => Promise<StageResult>} build
 * @property {number} maxParallel
 */

/**
 * Returns a function that resolves with a stage's result. It builds the stage and those that it needs, each at most once.
 * If a stage fails, the stages that need it reject with the same error.
 * @param {ScheduleOptions} options
 */
export function scheduleStages({ cache, build, maxParallel }) {
  /** @type {Map<StageName, Promise<StageResult>>} */
  const results = new Map();
  /** @type {Set<Promise<unknown>>} */
  const running = new Set();

  /** @param {StageName} name @returns {Promise<StageResult>} */
  function resultOf(name) {
    const result = results.get(name) ?? readOrBuild(name);
    results.set(name, result);
    return result;
  }

  /** @param {StageName} name */
  async function readOrBuild(name) {
    // Even a cached stage waits for these, so that it is never served without them.
    const earlierResults = await Promise.all(STAGES[name].needs.map(async (need) => [need, await resultOf(need)]));
    const cachedResult = cache.read(name);
    if (cachedResult) return cachedResult;
    while (running.size >= maxParallel) await Promise.race(running).catch(() => undefined);
    const building = build(name, Object.fromEntries(earlierResults));
    running.add(building);
    const result = await building.finally(() => running.delete(building));
    if (!cache.isOutdated()) cache.write(name, result);
    // The result might not fit those of the earlier stages.
    else if (earlierResults.length > 0) throw new Error('The sources changed during the build. Run the command again.');
    return result;
  }

  return resultOf;
}
