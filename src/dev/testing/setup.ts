/**
 * Runs before each test file. The fixed seed makes property tests repeatable, so a failure points to a code change.
 */
import fc from 'fast-check';
import React from 'react';
import { afterAll, chai, vi } from 'vitest';
import { scaledCaseCount } from './cases.ts';

fc.configureGlobal({ seed: 1, numRuns: scaledCaseCount(100) });

// Chai wraps each assertion in proxies to catch a misspelled matcher, which the type check already does.
chai.config.useProxy = false;

// React's development build records a stack trace for each of the first 10,000 elements per second, only to add detail to
// its warnings. That takes longer than rendering them, so make its counter say that the limit has been reached.
Object.defineProperty(
  Reflect.get(React, '__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE'),
  'recentlyCreatedOwnerStacks',
  { get: () => Infinity, set: () => undefined },
);

// Test files share their modules, so an import that is still loading when its file ends would fail in later files too.
afterAll(() => vi.dynamicImportSettled());
