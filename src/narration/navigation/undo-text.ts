/** What would be taken back, or be had again, on its button. */
import { isMutantId, MUTANT_RULES } from '../../raft/mutants/index.ts';
import { isReadModeId, readModeOf } from '../../sim/settings/read-modes.ts';
import type { WhatIfSwitch, Undoable } from '../../history/index.ts';
import { commandDefinition, commandSentence, shortMessageName } from '../../sim/index.ts';
import { optionOf } from '../../sim/settings/options.ts';

/** What fits a button, in letters. */
const LONGEST_ACT = 22;

/**
 * "Undo crash S3": the act in its own words where its doer is their subject and they are few, else its label. A switch is
 * called by what it did: "Undo PreVote on".
 */
export function undoText(verb: 'Undo' | 'Redo', undoable: Undoable | null): string {
  if (undoable === null) return '';
  if (undoable.kind === 'removal') return `${verb} remove branch ${undoable.branch}`;
  if (undoable.kind === 'replay')
    return `${verb} ${undoable.turnedOn === null ? 'the found run' : `replay with ${switchName(undoable.turnedOn)}`}`;
  const { command, message } = undoable;
  const { label, summary } = commandDefinition(command.name);
  if ('state' in command.args) return `${verb} ${summary(command.args, '')}`;
  const sentence = commandSentence(command.name, command.args, message && shortMessageName(message));
  const [, act] = /^You (.*)\.$/.exec(sentence) ?? [];
  return `${verb} ${act !== undefined && act.length <= LONGEST_ACT ? act : label.toLowerCase()}`;
}

export const switchName = (id: WhatIfSwitch): string =>
  isMutantId(id) ? MUTANT_RULES[id] : (isReadModeId(id) ? readModeOf(id) : optionOf(id)).label;
