/** Runs before each component test file (`*.test.tsx`). */
import '@testing-library/jest-dom/vitest';
import { cleanup } from '@testing-library/react';
import { afterEach, beforeAll, expect } from 'vitest';
import { installBrowserBehavior } from './browser-behavior.ts';
import { installFastQueries } from './fast-queries.ts';
import { findUntranslatableText } from './untranslatable-text.ts';

beforeAll(installBrowserBehavior);
beforeAll(installFastQueries);
// Fail a test that leaves text on the page that a browser's page translation would break.
afterEach(() => {
  const problems = findUntranslatableText();
  cleanup();
  expect(problems).toEqual([]);
});
