/** Before each test file: what random tests draw is the same in every run, or a change would not know what it broke. */
import fc from 'fast-check';
import { cases } from './cases.ts';

fc.configureGlobal({ seed: 1, numRuns: cases(100) });
