import type { Regrouping } from '#history/steps/regrouping.ts';
import { capitalize, plural, shortServerNames } from '#sim/util/english.ts';

/** Says which links a partition has restored. Returns '' if there are none. */
export const reconnectionsText = ({ reconnections }: Regrouping): string =>
  reconnections
    .map(({ servers, peers }) => {
      const subject = `${capitalize(shortServerNames(servers))} ${plural(servers.length, 'is', 'are')}`;
      return `${subject} connected to ${shortServerNames(peers)} again.`;
    })
    .join(' ');
