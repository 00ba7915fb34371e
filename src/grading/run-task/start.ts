/** Compares the start of a submission with the cluster and the opening steps of its task. */
import { standardName, withStandardKeys } from '../../formats/former-names.ts';
import { MUTANT_IDS } from '../../raft/mutants/index.ts';
import { NOBODY } from '../../raft/core/types.ts';
import { DEFAULT_READ_MODE } from '../../sim/settings/read-modes.ts';
import { formatSetting, OPTIONS, type Run, type RunCommand, SETTINGS, type World } from '../../sim/index.ts';
import { pluralize } from '../../sim/util/english.ts';
import { timeText } from '../../sim/util/time.ts';
import type { HomeworkTask, TaskFailure } from './task.ts';

/** `end` is the world at the end of the submission. */
export function startDifferences(end: World, task: HomeworkTask): TaskFailure[] {
  // The opening steps are the task's own steps, which play before the student acts. `openingWorld` is the world after
  // them, or null if there are none.
  if (!task.definesStart) return [];
  const differences = clusterDifferences(end.run, task);
  if (differences.length > 0 || task.openingWorld === null) return differences;
  const problem = openingDifference(end, task.openingWorld);
  return problem === null ? [] : [{ path: ['steps'], problem: `The opening steps differ from the task: ${problem}.` }];
}

function clusterDifferences(
  run: Run,
  { scenario: { initialRun }, statedFields, openingWorld }: HomeworkTask,
): TaskFailure[] {
  const servers = Math.min(initialRun.options.servers, run.options.servers);
  const submittedSettings = settingsOf(run, servers);
  // Opening steps depend on the seed. Without them, a task that states no seed accepts any.
  const fixesSeed = statedFields.has('seed') || openingWorld !== null;
  return settingsOf(initialRun, servers).flatMap(({ path, label, value }, i) => {
    const actual = submittedSettings[i]!.value;
    if (actual === value || (path[0] === 'seed' && !fixesSeed)) return [];
    const problem = `The starting state differs from the task in ${label}: expected ${value}, got ${actual}.`;
    return [{ path: ['cluster', ...path], problem }];
  });
}

interface Setting {
  /** The path of the field within `cluster`. */
  readonly path: readonly string[];
  readonly label: string;
  readonly value: string;
}

/** Everything that a run starts with, in a fixed order, including the state of its first `serverCount` servers. */
function settingsOf({ seed, clock, options, initial = [] }: Run, serverCount: number): Setting[] {
  const {
    servers,
    dials: settings,
    unsafe: disabledRules = [],
    reads = DEFAULT_READ_MODE,
    maxEntries,
    snapshotParts,
    writeJitter,
    askWithin,
  } = options;
  // Scenario files call `askWithin` `requestVoteWithin`.
  const fields = { seed, clock, reads, maxEntries, snapshotParts, writeJitter, askWithin };
  const onOff = (isOn: boolean): string => (isOn ? 'on' : 'off');
  return [
    { path: ['servers'], label: 'the number of servers', value: String(servers) },
    ...Object.entries(fields).map(([id, value = 'not set']) => ({
      path: [id],
      label: `“${standardName(id)}”`,
      value: String(value),
    })),
    ...OPTIONS.map(({ id, label }) => ({
      path: [id],
      label: `the option “${label}”`,
      value: onOff(options[id] === true),
    })),
    ...MUTANT_IDS.map((id) => ({
      path: ['unsafe'],
      label: `the rule ${standardName(id)}`,
      value: onOff(!disabledRules.includes(id)),
    })),
    ...SETTINGS.map((setting) => ({
      path: ['dials', setting.id],
      label: `the setting “${setting.label}”`,
      value: formatSetting(setting, settings[setting.id] ?? setting.default),
    })),
    ...Array.from({ length: serverCount }, (_, i) => {
      const name = `S${i + 1}`;
      const { currentTerm = 0, votedFor = NOBODY, log = [] } = initial.find(({ id }) => id === i + 1) ?? {};
      const vote = votedFor === NOBODY ? 'null' : `S${votedFor}`;
      const value = `{currentTerm ${currentTerm}, votedFor ${vote}, log [${log.join(' ')}]}`;
      return { path: ['initial', name], label: name, value };
    }),
  ];
}

/** Returns null if the submission plays all the opening steps before the student's first action. */
function openingDifference(end: World, openingWorld: World): string | null {
  const expectedCommands = openingWorld.run.commands;
  // A link also contains the commands after the point where it opens, and those don't count.
  const executedCommands = end.run.commands.slice(0, end.nextCommandIndex);
  const index = expectedCommands.findIndex((command, i) => commandKey(command) !== commandKey(executedCommands[i]));
  const actual = executedCommands[index < 0 ? expectedCommands.length : index];
  if (index >= 0) {
    const actualText = actual === undefined ? 'no further actions' : actionText(actual);
    return `expected ${actionText(expectedCommands[index]!)}, got ${actualText}`;
  }
  const openingEndText = `the task’s steps run until ${timeText(openingWorld.now)} (${openingWorld.events} events)`;
  // Compare the times first. At equal times, compare how many events have already run at that time.
  if (actual !== undefined && (actual.at - openingWorld.now || actual.after - openingWorld.eventsAtNow) < 0) {
    return `${openingEndText}, but the submission takes an action earlier: ${actionText(actual)}`;
  }
  if (end.now < openingWorld.now || end.events < openingWorld.events) {
    return `${openingEndText}, but the submission ends at ${timeText(end.now)} (${end.events} events)`;
  }
  return null;
}

/** Equal commands have the same key, whatever the order of their arguments. */
const commandKey = (command: RunCommand | undefined): string =>
  command === undefined
    ? ''
    : JSON.stringify([
        command.name,
        command.at,
        command.after,
        Object.entries(command.args).sort(([a], [b]) => (a < b ? -1 : 1)),
      ]);

/** Describes an action with its exact time, because two actions may differ only in that. */
function actionText({ name, args, at, after }: RunCommand): string {
  return `${standardName(name)} ${JSON.stringify(withStandardKeys(args))} at ${at / 1000} ms${after === 0 ? '' : ` (after ${pluralize(after, 'event', 'events')} at that time)`}`;
}
