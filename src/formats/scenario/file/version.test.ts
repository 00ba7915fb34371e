import { expect, test } from 'vitest';
import { SIMULATOR_VERSION } from '../../../sim/index.ts';
import { versionNoticeIn } from './version.ts';

test('gives a notice only for a file from a different simulator version', () => {
  expect(versionNoticeIn('{ "cluster": { "simulatorVersion": 99, "servers": 3 } }')).toContain('version 99');
  expect(versionNoticeIn(`{ "cluster": { "simulatorVersion": ${SIMULATOR_VERSION} } }`)).toBe('');
  expect(versionNoticeIn('{ "title": "simulatorVersion" }')).toBe('');
});
