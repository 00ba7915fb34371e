// Measures frame times, main-thread work and worker message sizes in headless Chromium at 1440x900, without a GPU.
import { mergeRowsOfBuilds, withBuilds } from '../harness/app-runner.mjs';
import { SHORT_WAIT_MS, withTimeout } from '../harness/deadline.mjs';
import { DESKTOP } from './devices.mjs';
import { startPlaying, droppedFramePercent, p95FrameTime, WARM_UP_MS, recordFrameTimes } from './frame-times.mjs';

export const title = 'Page, 1440x900, software rendering';

/** @typedef {import('playwright').Page} Page */
/** @typedef {import('../harness/row.d.ts').BenchRow} BenchRow */

/** The targets are for the main-thread work per frame, and for the largest message from the worker. */
const CLUSTERS = [
  { servers: 5, maxWorkMs: 4, maxBytes: 32_000 },
  { servers: 25, maxWorkMs: 8, maxBytes: 40_000 },
  { servers: 51, maxWorkMs: 12, maxBytes: 50_000 },
];
const SPEEDS = [1, 100];
const SEEK_COUNT = 40;

/** @param {import('../harness/options.mjs').BenchOptions} options */
export function measure({ otherBuild }) {
  return withBuilds(otherBuild, async (measureBuilds) => {
    /** @type {BenchRow[]} */
    const rows = [];
    /** @param {string} name @param {(page: Page, url: string) => Promise<BenchRow[]>} measureRows */
    async function addRows(name, measureRows) {
      const rowsOfBuilds = await measureBuilds(name, DESKTOP, (page, { url }) => measureRows(page, url));
      for (const row of mergeRowsOfBuilds(rowsOfBuilds)) rows.push({ ...row, metric: `${name}, ${row.metric}` });
    }
    for (const cluster of CLUSTERS) {
      const name = `${cluster.servers} servers`;
      for (const speed of SPEEDS) {
        await addRows(`${name}, ${speed}x`, (page, url) => playbackRows(page, url, cluster, speed));
        await addRows(`${name}, ${speed}x, space-time`, (page, url) => spaceTimeRows(page, url, cluster, speed));
      }
      await addRows(`${name}, timeline`, (page, url) => seekRows(page, url, cluster.servers));
    }
    return rows;
  });
}

/**
 * @param {Page} page
 * @param {string} url
 * @param {(typeof CLUSTERS)[number]} cluster
 * @param {number} speed
 */
async function playbackRows(page, url, { servers, maxWorkMs, maxBytes }, speed) {
  await page.addInitScript(installMessageCounter);
  await startPlaying(page, url, servers, speed);
  await page.waitForTimeout(WARM_UP_MS);
  const { frames, workMsPerFrame } = await recordFrameTimes(page);
  const { messages, animationFrames, largestBytes } =
    /** @type {{ messages: number, animationFrames: number, largestBytes: number }} */ (
      await withTimeout(SHORT_WAIT_MS, 'the worker’s messages', page.evaluate('measureMessages(1500)'))
    );
  const p95 = p95FrameTime(frames);
  const droppedPercent = droppedFramePercent(frames);
  return [
    { metric: 'frame p95', value: `${p95.toFixed(1)} ms`, target: '<= 17.5 ms', isTargetMet: p95 <= 17.5 },
    {
      metric: 'dropped frames',
      value: `${droppedPercent.toFixed(1)}%`,
      target: '<= 2%',
      isTargetMet: droppedPercent <= 2,
    },
    {
      metric: 'main-thread work per frame',
      value: `${workMsPerFrame.toFixed(2)} ms`,
      target: `<= ${maxWorkMs} ms`,
      isTargetMet: workMsPerFrame <= maxWorkMs,
    },
    {
      metric: 'worker messages per frame, largest message',
      value: `${(messages / animationFrames).toFixed(2)}, ${(largestBytes / 1000).toFixed(1)} kB`,
      target: `<= 1, ${maxBytes / 1000} kB`,
      isTargetMet: messages <= animationFrames + 1 && largestBytes <= maxBytes,
    },
  ];
}

/**
 * Measures frame times while the space-time diagram is playing.
 * @param {Page} page
 * @param {string} url
 * @param {(typeof CLUSTERS)[number]} cluster
 * @param {number} speed
 */
async function spaceTimeRows(page, url, { servers, maxWorkMs }, speed) {
  await startPlaying(page, url, servers, speed);
  // The E key opens the space-time diagram.
  await page.keyboard.press('e');
  await page
    .getByRole('button', { name: /^Back to cluster/ })
    .first()
    .waitFor();
  await page.waitForTimeout(WARM_UP_MS);
  const { frames, workMsPerFrame } = await recordFrameTimes(page);
  const p95 = p95FrameTime(frames);
  return [
    {
      metric: 'frame p95, main-thread work per frame',
      value: `${p95.toFixed(1)} ms, ${workMsPerFrame.toFixed(2)} ms`,
      target: `<= 17.5 ms, ${maxWorkMs} ms`,
      isTargetMet: p95 <= 17.5 && workMsPerFrame <= maxWorkMs,
    },
  ];
}

/**
 * Measures the frames from a click on the timeline until the page shows that moment.
 * @param {Page} page
 * @param {string} url
 * @param {number} servers
 */
async function seekRows(page, url, servers) {
  await page.addInitScript(installSeekCounter);
  await startPlaying(page, url, servers, 100);
  await page.waitForTimeout(WARM_UP_MS);
  await page.getByRole('button', { name: 'Pause' }).click();
  const box = await page.getByRole('slider', { name: 'Time', exact: true }).boundingBox();
  if (box === null) throw new Error('The timeline slider is not visible.');
  /** @type {number[]} */
  const frameDelays = [];
  for (let i = 0; i < SEEK_COUNT; i++) {
    // Multiplying by 37 visits the positions in a scrambled order.
    const fraction = 0.02 + (((i * 37) % SEEK_COUNT) / SEEK_COUNT) * 0.8;
    // The listener must be in place before the click: otherwise the click can overtake it and is never counted.
    await page.evaluate('countFromNextPress()');
    await page.mouse.click(box.x + fraction * box.width, box.y + box.height / 2);
    const frameDelay = withTimeout(
      SHORT_WAIT_MS,
      'the click on the timeline',
      page.evaluate('framesUntilClockChanges'),
    );
    frameDelays.push(/** @type {number} */ (await frameDelay));
  }
  frameDelays.sort((a, b) => a - b);
  const p95Delay = frameDelays[Math.floor(frameDelays.length * 0.95)] ?? Infinity;
  return [
    {
      metric: 'delay from a click to the update, p50 and p95',
      value: `${frameDelays[frameDelays.length >> 1]} and ${p95Delay} frames`,
      target: '<= 2 frames',
      isTargetMet: p95Delay <= 2,
    },
  ];
}

/** An init script that defines `countFromNextPress`, which counts the frames from a click until the clock changes. */
function installSeekCounter() {
  const readClock = () => /\d+\.\d{3} s/.exec(document.querySelector('#playback')?.textContent ?? '')?.[0];
  Object.assign(window, {
    countFromNextPress() {
      const framesUntilClockChanges = new Promise((resolve) => {
        addEventListener(
          'pointerdown',
          () => {
            const clockBefore = readClock();
            let frames = 0;
            const countFrame = () => {
              // This callback runs before the frame is painted, so the frame includes any change made so far.
              frames++;
              if (readClock() !== clockBefore || frames > 100) resolve(frames);
              else requestAnimationFrame(countFrame);
            };
            requestAnimationFrame(countFrame);
          },
          { once: true, capture: true },
        );
      });
      Object.assign(window, { framesUntilClockChanges });
    },
  });
}

/** An init script that defines `measureMessages`, which counts and sizes the messages from workers. */
function installMessageCounter() {
  let isMeasuring = false;
  let count = 0;
  let largestBytes = 0;
  const sizeOf = (/** @type {any} */ value) => {
    let typedArrayBytes = 0;
    const text = JSON.stringify(value, (_, item) => {
      if (!ArrayBuffer.isView(item)) return item;
      typedArrayBytes += item.byteLength;
      return 0;
    });
    return text.length + typedArrayBytes;
  };
  const OriginalWorker = window.Worker;
  window.Worker = class extends OriginalWorker {
    /** @param {string | URL} url @param {WorkerOptions} [options] */
    constructor(url, options) {
      super(url, options);
      this.addEventListener('message', (event) => {
        if (!isMeasuring) return;
        // Only updates of the drawn state have the field `isFullState`, so other replies are not counted.
        if (event.data.reply.value?.isFullState !== undefined) count++;
        largestBytes = Math.max(largestBytes, sizeOf(event.data));
      });
    }
  };
  Object.assign(window, {
    measureMessages: (/** @type {number} */ milliseconds) =>
      new Promise((resolve) => {
        isMeasuring = true;
        let frames = 0;
        const start = performance.now();
        requestAnimationFrame(function frame(now) {
          frames++;
          if (now - start < milliseconds) return requestAnimationFrame(frame);
          isMeasuring = false;
          return resolve({ messages: count, animationFrames: frames, largestBytes });
        });
      }),
  });
}
