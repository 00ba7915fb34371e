/** Runs before each component test file (`*.test.tsx`). */
import '@testing-library/jest-dom/vitest';
import { cleanup } from '@testing-library/react';
import { afterEach, beforeAll } from 'vitest';
import { installBrowserBehavior } from './browser-behavior.ts';

beforeAll(installBrowserBehavior);
afterEach(cleanup);
