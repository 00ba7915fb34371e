/** Tells the user's commands from those that a first visit played by itself. */
import { countOpeningCommands } from '#sim/opening.ts';
import type { Run, RunCommand } from '#sim/state/types.ts';
import { MS } from '#sim/util/time.ts';

/** Up to version 1.5, a first visit sent these writes. Only the first two had fixed times. */
const DEMO_WRITES: readonly { readonly key: string; readonly value: string; readonly at?: number }[] = [
  { key: 'x', value: '1', at: 260 * MS },
  { key: 'y', value: '2', at: 340 * MS },
  { key: 'x', value: '3' },
  { key: 'y', value: '4' },
];

/** Returns a run's commands without those of the opening or of the demo at its start. */
export function userCommandsOf(run: Pick<Run, 'seed' | 'commands'> | null): readonly RunCommand[] {
  return run?.commands.slice(countScriptedCommands(run)) ?? [];
}

/** Returns the number of commands before the user's first one. */
export const countScriptedCommands = (run: Pick<Run, 'seed' | 'commands'>): number =>
  countOpeningCommands(run) || countDemoWrites(run.commands);

function countDemoWrites(commands: readonly RunCommand[]): number {
  const firstOther = commands.findIndex(({ name, args, at }, i) => {
    const demo = DEMO_WRITES[i];
    return !(name === 'write' && args.key === demo?.key && args.value === demo?.value && at === (demo.at ?? at));
  });
  return firstOther < 0 ? commands.length : firstOther;
}
