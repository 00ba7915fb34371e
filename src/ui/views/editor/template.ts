import { toPlainText } from '../../../formats/scenario/values/plain-text.ts';

/** The initial text of a new scenario. It is valid and shows the structure of the file. */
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

/** Extracts the title from JSON that may be incomplete. Returns '' if there is no title. */
export function titleInSource(text: string): string {
  const [, quotedTitle = '""'] = /"title"\s*:\s*("(?:[^"\\\n]|\\.)*")/.exec(toPlainText(text)) ?? [];
  try {
    return String(JSON.parse(quotedTitle)).trim();
  } catch {
    return '';
  }
}

/** Converts a line and a column, both starting at 1, to an offset in the text. */
export function offsetOfPosition(text: string, line: number, column: number): number {
  const lines = text.split('\n');
  const lineOffset = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0);
  return Math.min(text.length, lineOffset + Math.min(column - 1, lines[line - 1]?.length ?? 0));
}
