import { isModuleNamespaceObject } from 'node:util/types';
import { expect, test } from 'vitest';
import * as sim from '../../sim/index.ts';

// Without the bundle, every other test would still pass.
test.runIf(process.env['npm_lifecycle_event'] === 'test')('Node, not Vitest, loads the simulator', () =>
  expect(isModuleNamespaceObject(sim)).toBe(true),
);
