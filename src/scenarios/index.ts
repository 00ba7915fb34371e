/** The door of the room: scenarios as files, played, and the library. The library itself is a door of its own. */
export type * from './types.ts';
export type { TextProblem } from './format/problem.ts';
export { readScenario, type ReadScenarioResult } from './format/read.ts';
export { runScenario, runScenarioWithHistory, type ScenarioWithHistory } from './playing/perform.ts';
export type { ScenarioRunOptions } from './playing/play.ts';
export { writeScenario } from './format/write.ts';
export { recordScenario, type ScenarioRecording, type RunPosition } from './format/record.ts';
