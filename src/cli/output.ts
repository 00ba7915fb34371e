/** Writes the file that `-o` names. */
import { writeFileSync } from 'node:fs';
import { messageOfError } from '#sim/util/error-message.ts';
import { resolveUserPath, statUserPath } from './user-path.ts';
import { UsageError } from './options.ts';
import type { Terminal } from './terminal.ts';

export const STANDARD_OUTPUT = '-';

/** Compares the files, because two names can lead to the same one. */
export function refuseToOverwrite(input: string, output: string): void {
  const [first, second] = [input, output].map((name) => statUserPath(resolveUserPath(name)));
  if (output !== STANDARD_OUTPUT && first !== undefined && first.ino === second?.ino && first.dev === second.dev)
    throw new UsageError(`Writing ${output} would overwrite the story’s own file. Choose another name.`);
}

export function writeOutput(name: string, text: string, terminal: Terminal): void {
  if (name === STANDARD_OUTPUT) for (const line of text.trimEnd().split('\n')) terminal.out(line);
  else
    try {
      writeFileSync(resolveUserPath(name), text);
    } catch (error) {
      throw new UsageError(`Cannot write ${name}: ${messageOfError(error)}`);
    }
}
