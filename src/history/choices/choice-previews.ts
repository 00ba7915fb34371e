/**
 * Lists the events that the user can pick next under the manual clock, where nothing happens by itself. Each choice has
 * a default command, such as delivering its message, and a preview of what that would do.
 */
import { type EnabledChoice, enabledChoices } from '../../sim/choices/choices.ts';
import { executeCommand } from '../../sim/command-handlers/execution.ts';
import { advanceTo } from '../../sim/event-loop.ts';
import { forkWorld, type World } from '../../sim/state/world.ts';
import { toArray } from '../../sim/util/append-only-list.ts';
import { MANUAL_STEP_TIME } from '../../sim/util/time.ts';
import { describeEvent } from '../describe/event-row.ts';
import type { EventRow } from '../describe/types.ts';

export interface NextEventChoice extends EnabledChoice {
  /** The event that the default command would produce. It has the id of the next event. */
  readonly preview: EventRow;
}

export function listChoices(world: World): readonly NextEventChoice[] {
  const baseWorld = forkWorld(world);
  // After seeking back, the run's later commands must not execute before the choice does.
  baseWorld.run = { ...world.run, commands: [] };
  baseWorld.nextCommandIndex = 0;
  return enabledChoices(world).map((choice) => ({ ...choice, preview: previewOf(baseWorld, choice) }));
}

/** Executes the default command on a copy of the simulation's state, and describes the event. */
function previewOf(baseWorld: World, { commands: [defaultCommand] }: EnabledChoice): EventRow {
  const world = forkWorld(baseWorld);
  if (world.isClockManual) advanceTo(world, world.now + MANUAL_STEP_TIME);
  const event = executeCommand(world, defaultCommand!.name, defaultCommand!.args);
  return describeEvent(
    event,
    toArray(world.violations).filter((violation) => violation.event === event.id),
  );
}
