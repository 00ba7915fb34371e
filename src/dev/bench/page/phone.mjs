// Measures frame times on an emulated phone: 390x844, no GPU, and the CPU throttled to a quarter of its speed.
import { mergeRowsOfBuilds, withBuilds } from '../harness/app-runner.mjs';
import { DESKTOP, PHONE, throttleCpu } from './devices.mjs';
import { startPlaying, droppedFramePercent, p95FrameTime, WARM_UP_MS, recordFrameTimes } from './frame-times.mjs';

export const title = 'Phone, 390x844, 4x CPU throttling, software rendering';

// The numbers are multiples of real time, and 'auto' is the playback speed that adapts to the events.
const SPEEDS = ['auto', 1, 100];
const SERVER_COUNT = 5;
const MAX_DROPPED_PERCENT = 5;

/** @param {import('../harness/options.mjs').BenchOptions} options */
export function measure({ otherBuild }) {
  return withBuilds(otherBuild, async (measureBuilds) => {
    const rows = [];
    for (const speed of SPEEDS) {
      // Each speed is measured in this build, and also in `otherBuild` if one is given for comparison.
      const name = `${SERVER_COUNT} servers, ${speed === 'auto' ? 'Auto' : `${speed}x`}`;
      // A phone has its speeds in a menu, so playback starts in a window that shows the speed picker.
      const rowsByBuild = await measureBuilds(name, DESKTOP, async (page, { url }) => {
        await startPlaying(page, url, SERVER_COUNT, speed);
        await page.setViewportSize(PHONE.viewport);
        await throttleCpu(page);
        await page.waitForTimeout(WARM_UP_MS);
        const { frames, workMsPerFrame } = await recordFrameTimes(page);
        const droppedPercent = droppedFramePercent(frames);
        return [
          {
            metric: `${name}, dropped frames; frame p95, main-thread work per frame`,
            value: `${droppedPercent.toFixed(1)}%; ${p95FrameTime(frames).toFixed(1)} ms, ${workMsPerFrame.toFixed(2)} ms`,
            target: `<= ${MAX_DROPPED_PERCENT}%`,
            isTargetMet: droppedPercent <= MAX_DROPPED_PERCENT,
          },
        ];
      });
      rows.push(...mergeRowsOfBuilds(rowsByBuild));
    }
    return rows;
  });
}
