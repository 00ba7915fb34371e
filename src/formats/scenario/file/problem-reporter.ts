/**
 * Records a problem at a path in the file. `target` selects whether the position points to the key or to the value.
 */
import type { JsonPath } from './json-parser.ts';

export type ProblemReporter = (path: JsonPath, problem: string, target?: 'key' | 'value') => void;
