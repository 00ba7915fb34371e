import { usesLeases, withoutLease } from '../../raft/replication/heartbeat-rounds.ts';
import { NOBODY } from '../../raft/core/types.ts';
import type { SimNode } from '../state/node.ts';
import { OPTION_IDS, type OptionId, optionOf, type OptionValues } from '../settings/options.ts';
import { serverTime } from '../engine/server-clock.ts';
import { clearTimer, isTimerRunning, setTimer } from '../engine/timers.ts';
import type { World } from '../state/world.ts';
import { atApplySwitchRejection } from '../command-handlers/at-apply-guard.ts';
import { defineCommand } from './define.ts';
import { rejectCommand } from '../command-handlers/preconditions.ts';

export const setOption = defineCommand({
  id: 'setOption',
  label: 'Switch an option',
  subject: 'option',
  key: '',
  params: [
    { name: 'option', type: 'choice', label: 'Option', choices: OPTION_IDS, default: OPTION_IDS[0]! },
    { name: 'state', type: 'choice', label: 'State', choices: ['on', 'off'], default: 'on' },
  ],
  help: 'All servers follow it from now on. The five safety properties never depend on it; whether the cluster stays available, and what clients can rely on, may.',
  sentence: ({ option, state }) => `You switch ${labelOf(option)} ${state}.`,
  name: ({ option, state }) => `${labelOf(option)} ${state}`,
  then: '',
  possible: (world, { option, state }) => {
    const isOn = state === 'on';
    if ((world.options[option as OptionId] === true) === isOn) {
      return rejectCommand('optionIsSo', { option: labelOf(option), state });
    }
    return option === 'membersAtApply' ? atApplySwitchRejection(world) : null;
  },
  apply: (world, { option, state }) => {
    switchOptions(world, { [option]: state === 'on' });
  },
});

export function switchOptions(world: World, switches: Partial<OptionValues>): void {
  const usedLeases = usesLeases(world.options);
  world.options = { ...world.options, ...switches };
  // While leases were not in use, the voters were free to elect another leader. A lease from before that time is invalid.
  if (!usedLeases && usesLeases(world.options)) {
    for (const node of world.nodes) node.server = withoutLease(node.server, serverTime(world, node));
  }
  if (switches.checkQuorum === undefined) return;
  for (const node of world.nodes) followCheckQuorum(world, node, switches.checkQuorum);
}

const labelOf = (option: string): string => optionOf(option as OptionId).label;

/** CQ-1: who leads already begins to check, or stops. During a transfer its timer runs on, for the sake of that (LT-4). */
function followCheckQuorum(world: World, node: SimNode, isOn: boolean): void {
  const { role } = node.server.volatile;
  if (node.status === 'down' || role.name !== 'leader' || role.extras.transferee !== NOBODY) return;
  if (!isOn) clearTimer(node, 'election');
  else if (!isTimerRunning(node, 'election')) setTimer(world, node, 'election');
}
