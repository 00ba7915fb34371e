// Measures what a student's phone downloads when it opens a link for the first time, background downloads included.
import { setTimeout as sleep } from 'node:timers/promises';
import { withBuilds } from '../harness/app-runner.mjs';
import { medianRow } from '../harness/median-row.mjs';
import { PHONE, throttleCpu } from './devices.mjs';
import { recordStartupTimes, startupTimesOf, sum, totalBlockingTime } from './first-visit.mjs';

export const title = 'Arriving by a link on a phone, 20 s, gzip, 4x CPU throttling';

const VISIT_MS = 20_000;

/** A lesson and a scenario must be no heavier than they were in f075d518. */
const LINKS = [
  { name: 'welcome', hash: '', maxKilobytes: 400 },
  { name: 'lesson', hash: '#lesson/normal-election', maxKilobytes: 561, maxRequests: 25 },
  { name: 'scenario', hash: '#figure-8', maxKilobytes: 603 },
  { name: 'poll', hash: '#join', maxKilobytes: 100 },
];

/** @param {import('../harness/options.mjs').BenchOptions} options */
export function measure({ otherBuild }) {
  return withBuilds(otherBuild, async (measureBuilds) => {
    /** @param {string} name @param {string} hash @param {'allow' | 'block'} serviceWorkers */
    const visit = (name, hash, serviceWorkers) =>
      measureBuilds(name, { ...PHONE, serviceWorkers }, async (page, { url, responseSizes }) => {
        await throttleCpu(page);
        await page.addInitScript(recordStartupTimes);
        await Promise.all([page.goto(url + hash, { waitUntil: 'commit' }), sleep(VISIT_MS)]);
        const [kilobytes, requests] = [sum(responseSizes) / 1000, responseSizes.length];
        return { kilobytes, requests, blockingTime: totalBlockingTime(await startupTimesOf(page)) };
      });

    const rows = [];
    for (const { name, hash, maxKilobytes, maxRequests } of LINKS) {
      const visits = [await visit(name, hash, 'allow')];
      rows.push(
        medianRow(`${name}, downloaded`, ' kB', visits, ({ kilobytes }) => kilobytes, { max: maxKilobytes }),
        medianRow(`${name}, total blocking time`, ' ms', visits, ({ blockingTime }) => blockingTime),
      );
      if (maxRequests === undefined) continue;
      const metric = `${name}, requests without the offline cache`;
      rows.push(
        medianRow(metric, '', [await visit(metric, hash, 'block')], ({ requests }) => requests, { max: maxRequests }),
      );
    }
    return rows;
  });
}
