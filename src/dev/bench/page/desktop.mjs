// The page in headless Chromium without a GPU at 1440x900, worker running: frames, main-thread work, message sizes.
import { SHORT_WAIT_MS, withTimeout } from '../harness/deadline.mjs';
import { startPlaying, countDroppedFrames, p95FrameTime, WARM_UP_MS, recordFrameTimes } from './frame-times.mjs';
import { measureApp } from '../harness/browser-runner.mjs';

export const title = 'Page, 1440x900, software rendering';

const cases = [
  { servers: 5, work: 4, bytes: 32_000 },
  { servers: 25, work: 8, bytes: 40_000 },
  { servers: 51, work: 12, bytes: 50_000 },
];
const SEEKS = 40;
const VIEWPORT = { width: 1440, height: 900 };

export async function measure() {
  /** @type {import('../harness/row.d.ts').BenchRow[]} */
  const rows = [];
  for (const { servers, work, bytes } of cases) {
    for (const speed of [1, 100]) {
      const name = `${servers} servers, ${speed}x`;
      const result = await measureApp(name, VIEWPORT, (page, address) => drive(page, address, servers, speed));
      const dropped = (100 * result.dropped) / (result.frames + result.dropped);
      rows.push(
        {
          figure: `${name}, frame p95`,
          value: `${result.p95.toFixed(1)} ms`,
          bound: '<= 17.5 ms',
          met: result.p95 <= 17.5,
        },
        { figure: `${name}, dropped`, value: `${dropped.toFixed(1)} %`, bound: '<= 2 %', met: dropped <= 2 },
        {
          figure: `${name}, main-thread work a frame`,
          value: `${result.work.toFixed(2)} ms`,
          bound: `<= ${work} ms`,
          met: result.work <= work,
        },
        {
          figure: `${name}, messages a frame, largest`,
          value: `${(result.messages / result.pictures).toFixed(2)}, ${(result.largest / 1000).toFixed(1)} kB`,
          bound: `<= 1, ${bytes / 1000} kB`,
          met: result.messages <= result.pictures + 1 && result.largest <= bytes,
        },
      );
    }
  }
  for (const { servers, work } of cases) rows.push(await seekRow(servers), ...(await spaceTimeRows(servers, work)));
  return rows;
}

/** From a press on the slider of the whole run to the picture of that moment. @param {number} servers */
async function seekRow(servers) {
  const waits = await measureApp(`${servers} servers, slider`, VIEWPORT, async (page, address) => {
    await page.addInitScript(countToNextClock);
    await startPlaying(page, address, servers, 100);
    await page.waitForTimeout(WARM_UP_MS);
    await page.getByRole('button', { name: 'Pause' }).click();
    const box = await page.getByRole('region', { name: 'Whole run' }).getByRole('slider').boundingBox();
    if (box === null) throw new Error('The slider of the whole run has no place.');
    /** @type {number[]} */
    const frames = [];
    for (let i = 0; i < SEEKS; i++) {
      const place = 0.02 + (((i * 37) % SEEKS) / SEEKS) * 0.8;
      // The listener must be in place before the click: otherwise the click can overtake it and is never counted.
      await page.evaluate('countFromNextPress()');
      await page.mouse.click(box.x + place * box.width, box.y + box.height / 2);
      const next = withTimeout(SHORT_WAIT_MS, 'the press on the slider', page.evaluate('framesToNextClock'));
      frames.push(/** @type {number} */ (await next));
    }
    return frames.sort((a, b) => a - b);
  });
  const worst = waits[Math.floor(waits.length * 0.95)] ?? Infinity;
  return {
    figure: `${servers} servers, from a press on the slider to the picture, p50 and p95`,
    value: `${waits[waits.length >> 1]} and ${worst} frames`,
    bound: '<= 2 frames',
    met: worst <= 2,
  };
}

/** The space-time diagram while it plays. @param {number} servers @param {number} work */
async function spaceTimeRows(servers, work) {
  /** @type {import('../harness/row.d.ts').BenchRow[]} */
  const rows = [];
  for (const speed of [1, 100]) {
    const name = `${servers} servers, ${speed}x, space-time`;
    const { p95, perFrame } = await measureApp(name, VIEWPORT, async (page, address) => {
      await startPlaying(page, address, servers, speed);
      await page.keyboard.press('e');
      await page
        .getByRole('button', { name: /^Back to stage/ })
        .first()
        .waitFor();
      await page.waitForTimeout(WARM_UP_MS);
      const { frames, seconds } = await recordFrameTimes(page);
      return { p95: p95FrameTime(frames), perFrame: (seconds * 1000) / frames.length };
    });
    rows.push({
      figure: `${name}: frame p95, main-thread work a frame`,
      value: `${p95.toFixed(1)} ms, ${perFrame.toFixed(2)} ms`,
      bound: `<= 17.5 ms, ${work} ms`,
      met: p95 <= 17.5 && perFrame <= work,
    });
  }
  return rows;
}

/**
 * @param {import('playwright').Page} page
 * @param {string} address
 * @param {number} servers
 * @param {number} speed
 */
async function drive(page, address, servers, speed) {
  await page.addInitScript(countMessages);
  await startPlaying(page, address, servers, speed);
  await page.waitForTimeout(WARM_UP_MS);
  const { frames, seconds } = await recordFrameTimes(page);
  const counted = /** @type {{ messages: number, pictures: number, largest: number }} */ (
    await withTimeout(SHORT_WAIT_MS, 'the messages of the worker', page.evaluate('measureMessages(1500)'))
  );
  return {
    frames: frames.length,
    p95: p95FrameTime(frames),
    dropped: countDroppedFrames(frames),
    work: (seconds * 1000) / frames.length,
    messages: counted.messages,
    pictures: counted.pictures,
    largest: counted.largest,
  };
}

/** In the page, before anything else: lets a later call count the frames from a press to the next time on the clock. */
function countToNextClock() {
  const clock = () => /\d+\.\d{3} s/.exec(document.querySelector('#transport')?.textContent ?? '')?.[0];
  Object.assign(window, {
    countFromNextPress() {
      const framesToNextClock = new Promise((resolve) => {
        addEventListener(
          'pointerdown',
          () => {
            const before = clock();
            let frames = 0;
            const next = () => {
              // Before the picture of this frame: what has changed by now is in it.
              frames++;
              if (clock() !== before || frames > 100) resolve(frames);
              else requestAnimationFrame(next);
            };
            requestAnimationFrame(next);
          },
          { once: true, capture: true },
        );
      });
      Object.assign(window, { framesToNextClock });
    },
  });
}

/** In the page, before anything else: lets a later call weigh what the worker sends. */
function countMessages() {
  let weighing = false;
  let count = 0;
  let largest = 0;
  const weigh = (/** @type {any} */ value) => {
    let typed = 0;
    const text = JSON.stringify(value, (_, item) => {
      if (!ArrayBuffer.isView(item)) return item;
      typed += item.byteLength;
      return 0;
    });
    return text.length + typed;
  };
  const Original = window.Worker;
  window.Worker = class extends Original {
    /** @param {string | URL} url @param {WorkerOptions} [options] */
    constructor(url, options) {
      super(url, options);
      this.addEventListener('message', (event) => {
        if (!weighing) return;
        if (event.data.reply.value?.keyframe !== undefined) count++;
        largest = Math.max(largest, weigh(event.data));
      });
    }
  };
  Object.assign(window, {
    measureMessages: (/** @type {number} */ milliseconds) =>
      new Promise((resolve) => {
        weighing = true;
        let frames = 0;
        const start = performance.now();
        requestAnimationFrame(function frame(now) {
          frames++;
          if (now - start < milliseconds) return requestAnimationFrame(frame);
          weighing = false;
          return resolve({ messages: count, pictures: frames, largest });
        });
      }),
  });
}
