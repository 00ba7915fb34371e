/**
 * Runs before each test file. The fixed seed makes property tests repeatable, so a failure points to a code change.
 */
import fc from 'fast-check';
import { scaledCaseCount } from './cases.ts';

fc.configureGlobal({ seed: 1, numRuns: scaledCaseCount(100) });
