/** Runs before each component test file (`*.test.tsx`). */
import '@testing-library/jest-dom/vitest';
import { cleanup } from '@testing-library/react';
import { afterAll, afterEach, beforeAll, vi } from 'vitest';
import { installBrowserBehavior } from './browser-behavior.ts';

beforeAll(installBrowserBehavior);
afterEach(cleanup);
// Test files share their modules, so an import that is still loading when its file ends would fail in later files too.
afterAll(() => vi.dynamicImportSettled());
