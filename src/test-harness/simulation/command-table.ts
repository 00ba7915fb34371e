/** Converts between the simulator's client commands and the strings that an implementation stores in its log. */
import type { Command, RequestId } from '../../raft/core/types.ts';
import { clientCommandText } from '../../sim/index.ts';

interface SubmittedCommand {
  readonly command: Command;
  readonly request: RequestId;
}

export class CommandTable {
  readonly #commands = new Map<string, SubmittedCommand>();

  /** Returns a string that is unique in the run, so that an applied entry identifies its request. */
  add(command: Command, request: RequestId): string {
    const shortText = clientCommandText(command);
    const text = this.#commands.has(shortText) ? `${shortText} #${request}` : shortText;
    this.#commands.set(text, { command, request });
    return text;
  }

  find(text: string): SubmittedCommand | undefined {
    return this.#commands.get(text);
  }
}
