import { analyzeLogs, type LogAnalysis } from '../analysis.ts';
import { inputFromBytes } from '../input/log-input.ts';

/** Analyzes one file with these lines, as the CLI and the page do. */
export async function analyzeLines(lines: readonly string[]): Promise<LogAnalysis> {
  const steps = analyzeLogs([inputFromBytes('test.log', new TextEncoder().encode(lines.join('\n')))]);
  for (;;) {
    const step = await steps.next();
    if (step.done === true) return step.value;
  }
}
