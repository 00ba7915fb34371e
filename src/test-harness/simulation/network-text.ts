/** Describes a command that changes the network, for the recording of a test. */
import type { ServerId } from '../../raft/core/types.ts';
import { findSetting, formatSetting, type NamedCommand } from '../../sim/index.ts';
import { formatList, serverSet } from '../../sim/util/english.ts';
import { MS } from '../../sim/util/time.ts';

/** Returns null unless the command changes the network. `sides` is the partition after the command. */
export function describeNetworkChange(
  { name, args }: NamedCommand,
  sides: readonly (readonly ServerId[])[],
): string | null {
  const link = `from S${String(args['from'])} to S${String(args['to'])}`;
  switch (name) {
    case 'partition':
      return `The network is partitioned into ${formatList(sides.map(serverSet), 'and')}.`;
    case 'cutOneWay':
      return `The link ${link} is cut.`;
    case 'slowLink':
      return `Messages ${link} are delayed by ${Number(args['by']) / MS} ms.`;
    case 'healAll':
      return 'All links are healed.';
    case 'changeSetting': {
      const setting = findSetting(String(args['setting']))!;
      return `The network’s ${setting.label.toLowerCase()} is set to ${formatSetting(setting, Number(args['value']))}.`;
    }
    default:
      return null;
  }
}
