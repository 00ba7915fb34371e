/** Takes down what is wrong, and where in the file. */
import type { JsonPath } from './text.ts';

export type ProblemReporter = (path: JsonPath, problem: string, of?: 'key' | 'value') => void;
