// Measures frame times and main-thread work while the simulation is playing.
import { SHORT_WAIT_MS, withTimeout } from '../harness/deadline.mjs';

export const WARM_UP_MS = 3000;
const MEASURE_MS = 5000;

/**
 * @param {import('playwright').Page} page
 * @param {string} url
 * @param {number} servers
 * @param {number | string} speed
 */
export async function startPlaying(page, url, servers, speed) {
  await page.goto(`${url}#cluster?seed=1&servers=${servers}`);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page
    .getByText(/is the leader of term/)
    .first()
    .waitFor();
  await page.getByRole('combobox', { name: /speed/i }).selectOption(`${speed}`);
}

/**
 * Records frame times, and the main-thread work during those frames.
 * @param {import('playwright').Page} page
 */
export async function recordFrameTimes(page, milliseconds = MEASURE_MS) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');
  const before = await readClocks(devtools);
  const frames = await withTimeout(SHORT_WAIT_MS, 'animation frames', page.evaluate(recordFrames, milliseconds));
  const after = await readClocks(devtools);
  const workSeconds = after.taskSeconds - before.taskSeconds;
  return {
    frames,
    workMsPerFrame: (workSeconds * 1000) / frames.length,
    busyPercent: (100 * workSeconds) / (after.realSeconds - before.realSeconds),
  };
}

/**
 * Returns the 95th percentile of the frame times, in milliseconds.
 * @param {readonly number[]} frames
 */
export function p95FrameTime(frames) {
  const sorted = [...frames].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length * 0.95)] ?? Infinity;
}

/**
 * Returns the percentage of dropped frames at 60 Hz: a frame that lasts n intervals has dropped n - 1 frames.
 * @param {readonly number[]} frames
 */
export function droppedFramePercent(frames) {
  const dropped = frames.reduce((sum, frame) => sum + Math.max(0, Math.round(frame / (1000 / 60)) - 1), 0);
  return (100 * dropped) / (frames.length + dropped);
}

/**
 * Returns the real time, and the total duration of main-thread tasks so far.
 * @param {import('playwright').CDPSession} devtools
 */
async function readClocks(devtools) {
  const { metrics } = await devtools.send('Performance.getMetrics');
  const valueOf = (/** @type {string} */ metric) => metrics.find(({ name }) => name === metric)?.value ?? NaN;
  return { realSeconds: valueOf('Timestamp'), taskSeconds: valueOf('TaskDuration') };
}

/**
 * Runs in the page and returns the time between consecutive frames.
 * @param {number} milliseconds
 */
function recordFrames(milliseconds) {
  return new Promise((/** @type {(frames: number[]) => void} */ resolve) => {
    /** @type {number[]} */
    const frames = [];
    let lastFrameAt = 0;
    const start = performance.now();
    requestAnimationFrame(function frame(now) {
      if (lastFrameAt > 0) frames.push(now - lastFrameAt);
      lastFrameAt = now;
      if (now - start < milliseconds) requestAnimationFrame(frame);
      else resolve(frames);
    });
  });
}
