/** Finds the actions by which a submission changes the conditions of its task instead of solving it. */
import { standardName } from '../../../formats/former-names.ts';
import type { MutantId } from '../../../raft/mutants/index.ts';
import { optionsRequiredBy } from '../../../sim/settings/read-modes.ts';
import { eventsFrom, type History } from '../../../history/index.ts';
import {
  createWorld,
  findSetting,
  type OptionId,
  type ReadModeId,
  type RunCommand,
  type World,
} from '../../../sim/index.ts';
import {
  OPTIONS,
  PRESET_OPTIONS,
  type PresetId,
  presetNamed,
  type OptionValues,
  optionValuesOf,
} from '../../../sim/settings/options.ts';
import { timeText } from '../../summary.ts';
import type { HomeworkTask, TaskFailure } from './task.ts';

/** Reports each forbidden change once. Assumes that the submission starts like the task (see `startDifferences`). */
export function forbiddenChanges(history: History, task: HomeworkTask): TaskFailure[] {
  const given = task.opening ?? createWorld(task.scenario.start);
  const firstTimes = new Map<string, string>();
  const note = (change: string | null, when: string): void => {
    if (change !== null && !firstTimes.has(change)) firstTimes.set(change, when);
  };
  for (const rule of history.end.run.options.unsafe ?? []) {
    if (!task.definesStart) note(ruleChange(rule, 'off', task, given), 'At the start');
  }
  for (const { command, refusal, at } of eventsFrom(history, given.events)) {
    if (command !== null && refusal === null) note(describeChange(command, task, given), `At ${timeText(at)}`);
  }
  return [...firstTimes].map(([change, when]) => ({
    path: [],
    problem: `${when}, the submission ${change}, which the task does not allow.`,
  }));
}

/**
 * Completes the sentence "The submission ...", or returns null if the action is allowed. `given` is the world after the
 * task's opening steps.
 */
function describeChange({ name, args }: RunCommand, task: HomeworkTask, given: World): string | null {
  switch (name) {
    case 'setRule':
      return ruleChange(args['rule'] as MutantId, String(args['state']), task, given);
    case 'restart':
      if (args['lose'] === 'none' || needsUnsafeAction(task, given)) return null;
      return `restarts S${String(args['server'])} without some of its persistent state ("lose": "${String(args['lose'])}")`;
    case 'setOption':
      return optionChange({ [String(args['option'])]: args['state'] === 'on' }, task, given);
    case 'setPreset':
      return optionChange(presetNamed(args['preset'] as PresetId).switches, task, given);
    case 'setReads':
      return (
        readChange(args['way'] as ReadModeId, task, given) ??
        optionChange(optionsRequiredBy(args['way'] as ReadModeId), task, given)
      );
    case 'read':
      return args['way'] === 'usual' ? null : readChange(args['way'] as ReadModeId, task, given);
    case 'setDial':
    case 'setClientDial':
      return settingChange(String(args['dial']), Number(args['value']), task, given);
    default:
      return null;
  }
}

/** A task that expects a safety violation with every rule on can be solved only with an unsafe action. */
const needsUnsafeAction = ({ scenario }: HomeworkTask, given: World): boolean =>
  given.unsafe.length === 0 && scenario.expect.some(({ name }) => name === 'breaks');

function ruleChange(rule: MutantId, state: string, task: HomeworkTask, given: World): string | null {
  const isAsGiven = given.unsafe.includes(rule) === (state === 'off');
  const isFreeChoice = !task.definesStart && needsUnsafeAction(task, given);
  return isAsGiven || isFreeChoice ? null : `turns ${state} the rule ${standardName(rule)}`;
}

function readChange(readMode: ReadModeId, { stated }: HomeworkTask, { run, clients }: World): string | null {
  const isFixed = stated.has('reads') || run.commands.some(({ name }) => name === 'setReads');
  return isFixed && readMode !== clients.reads
    ? `uses the read mode “${readMode}” instead of “${clients.reads}”`
    : null;
}

/** A student may switch the options that the task's cluster and opening steps don't set. */
function optionChange(
  switches: Partial<OptionValues>,
  { stated, scenario }: HomeworkTask,
  { run, options }: World,
): string | null {
  const setsPreset = stated.has('preset') || run.commands.some(({ name }) => name === 'setPreset');
  const isFixed = (id: OptionId): boolean =>
    stated.has(id) ||
    (setsPreset && PRESET_OPTIONS.some((option) => option.id === id)) ||
    run.commands.some(({ args }) => args['option'] === id) ||
    options[id] !== optionValuesOf(scenario.start)[id];
  const changed = OPTIONS.find(({ id }) => id in switches && switches[id] !== options[id] && isFixed(id));
  return changed === undefined
    ? null
    : `turns ${switches[changed.id] === true ? 'on' : 'off'} the option “${changed.label}”`;
}

function settingChange(id: string, value: number, { stated }: HomeworkTask, { run, dials }: World): string | null {
  const setting = findSetting(id)!;
  // Any request can add a new client, so the number of clients is never fixed.
  const isFixed = id !== 'clients' && (stated.has(id) || run.commands.some(({ args }) => args['dial'] === id));
  return isFixed && value !== dials[setting.id] ? `changes the setting “${setting.label}”` : null;
}
