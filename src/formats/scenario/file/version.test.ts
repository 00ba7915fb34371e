import { expect, test } from 'vitest';
import { SIMULATOR_VERSION } from '../../../sim/index.ts';
import { simulatorVersionWarningFor } from './version.ts';

test('gives a notice only for a file from a different simulator version', () => {
  expect(simulatorVersionWarningFor('{ "cluster": { "simulatorVersion": 99, "servers": 3 } }')).toContain('version 99');
  expect(simulatorVersionWarningFor(`{ "cluster": { "simulatorVersion": ${SIMULATOR_VERSION} } }`)).toBe('');
  expect(simulatorVersionWarningFor('{ "title": "simulatorVersion" }')).toBe('');
});
