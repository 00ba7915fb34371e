import type { Run } from '#sim/state/types.ts';

/** Whether the clock is manual after the run's last command. Steps count as manual, even if all of them are skipped. */
export function endsOnManualClock(run: Run | null): boolean {
  const lastClockCommand = run?.commands.findLast((command) => command.name === 'setClock' || command.name === 'step');
  return lastClockCommand?.name === 'step' || (lastClockCommand?.args.clock ?? run?.clock) === 'manual';
}
