import { toPlainText } from '../../../formats/scenario/values/plain-text.ts';

/** What a new scenario begins with: it is valid, and shows where things go. */
export const SCENARIO_TEMPLATE = `{
  "$schema": "./scenario.schema.json",
  "raftarium": 1,
  "title": "My scenario",
  "goal": "",
  "cluster": { "servers": 5, "seed": 1 },
  "steps": [
    {
      "when": { "condition": "leaderElected", "within": 5000 },
      "note": "A leader has been elected."
    }
  ],
  "expect": { "holds": ["electionSafety"] }
}
`;

/** The title as the text has it; '' where it cannot be seen. */
export function titleInSource(text: string): string {
  const [, quoted = '""'] = /"title"\s*:\s*("(?:[^"\\\n]|\\.)*")/.exec(toPlainText(text)) ?? [];
  try {
    return String(JSON.parse(quoted)).trim();
  } catch {
    return '';
  }
}

/** Where a line and a column, both from 1, lie in the text. */
export function offsetOfPosition(text: string, line: number, column: number): number {
  const lines = text.split('\n');
  const before = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0);
  return Math.min(text.length, before + Math.min(column - 1, lines[line - 1]?.length ?? 0));
}
