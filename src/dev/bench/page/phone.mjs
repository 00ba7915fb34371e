// Measures frame times on an emulated phone: 390x844, no GPU, and the CPU throttled to a quarter of its speed.
import { startPlaying, countDroppedFrames, p95FrameTime, WARM_UP_MS, recordFrameTimes } from './frame-times.mjs';
import { measureApp } from '../harness/browser-runner.mjs';

export const title = 'Phone, 390x844, 4x CPU throttling, software rendering';

const CPU_SLOWDOWN = 4;
// The numbers are multiples of real time.
const SPEEDS = ['auto', 1, 100];
const MAX_DROPPED_PERCENT = 5;

export async function measure() {
  /** @type {import('../harness/row.d.ts').BenchRow[]} */
  const rows = [];
  for (const speed of SPEEDS) {
    const { frames, seconds: mainThreadSeconds } = await measureApp(
      `5 servers, speed ${speed}`,
      // A phone has its speeds in a menu, so playback starts in a window that shows the speed picker.
      { width: 1440, height: 900 },
      async (page, url) => {
        await startPlaying(page, url, 5, speed);
        await page.setViewportSize({ width: 390, height: 844 });
        const devtools = await page.context().newCDPSession(page);
        await devtools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
        await page.waitForTimeout(WARM_UP_MS);
        return recordFrameTimes(page);
      },
    );
    const droppedPercent = (100 * countDroppedFrames(frames)) / (frames.length + countDroppedFrames(frames));
    const workPerFrameMs = (mainThreadSeconds * 1000) / frames.length;
    rows.push({
      metric: `5 servers, ${speed === 'auto' ? 'Auto' : `${speed}x`}, dropped frames; frame p95, main-thread work per frame`,
      value: `${droppedPercent.toFixed(1)}%; ${p95FrameTime(frames).toFixed(1)} ms, ${workPerFrameMs.toFixed(2)} ms`,
      target: `<= ${MAX_DROPPED_PERCENT}%`,
      isTargetMet: droppedPercent <= MAX_DROPPED_PERCENT,
    });
  }
  return rows;
}
