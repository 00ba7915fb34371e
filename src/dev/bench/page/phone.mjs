// The page on a phone four times slower than this machine: 390x844, no GPU.
import { startPlaying, countDroppedFrames, p95FrameTime, WARM_UP_MS, recordFrameTimes } from './frame-times.mjs';
import { measureApp } from '../harness/browser-runner.mjs';

export const title = 'Phone, 390x844, processor slowed four times, software rendering';

const SLOWER = 4;
const SPEEDS = ['follow', 1, 100];
const BOUND = 5;

export async function measure() {
  /** @type {import('../harness/row.d.ts').BenchRow[]} */
  const rows = [];
  for (const speed of SPEEDS) {
    const { frames, seconds } = await measureApp(
      `5 servers, speed ${speed}`,
      { width: 390, height: 844 },
      async (page, address) => {
        await startPlaying(page, address, 5, speed);
        const devtools = await page.context().newCDPSession(page);
        await devtools.send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
        await page.waitForTimeout(WARM_UP_MS);
        return recordFrameTimes(page);
      },
    );
    const dropped = (100 * countDroppedFrames(frames)) / (frames.length + countDroppedFrames(frames));
    rows.push({
      figure: `5 servers, ${speed === 'follow' ? 'Follow' : `${speed}x`}, dropped; frame p95, main-thread work a frame`,
      value: `${dropped.toFixed(1)} %; ${p95FrameTime(frames).toFixed(1)} ms, ${((seconds * 1000) / frames.length).toFixed(2)} ms`,
      bound: `<= ${BOUND} %`,
      met: dropped <= BOUND,
    });
  }
  return rows;
}
