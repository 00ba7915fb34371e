/** Takes down what is wrong, and where in the file. */
import type { JsonPath } from './json-parser.ts';

export type ProblemReporter = (path: JsonPath, problem: string, of?: 'key' | 'value') => void;
