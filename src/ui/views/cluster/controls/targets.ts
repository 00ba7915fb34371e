/** Helpers for the servers, clients, messages and links that a user can interact with in the cluster view. */
import type { ClusterTarget } from '../../../geometry/cluster/hit-testing.ts';
import { actions, type Selection, type State } from '../../../store/index.ts';
import { sendWrite } from '../../../components/commands/write.ts';

export type { ClusterTarget };

/** Serializes a target for use in a data attribute. */
export function targetKey(target: ClusterTarget): string {
  switch (target.kind) {
    case 'client':
      return `client ${target.client}`;
    case 'server':
      return `server ${target.server}`;
    case 'message':
      return `message ${target.message}`;
    case 'link':
      return `link ${target.from} ${target.to}`;
  }
}

export function targetFromKey(key: string | undefined): ClusterTarget | null {
  const [kind, first, second] = (key ?? '').split(' ');
  if (kind === 'client') return { kind, client: Number(first) };
  if (kind === 'server') return { kind, server: Number(first) };
  if (kind === 'message') return { kind, message: Number(first) };
  return kind === 'link' ? { kind, from: Number(first), to: Number(second) } : null;
}

export const isSelected = (target: ClusterTarget, selection: Selection): boolean =>
  selection.kind !== 'none' &&
  selection.kind !== 'entry' &&
  selection.kind !== 'event' &&
  targetKey(selection) === targetKey(target);

/** Runs a target's double-click action. Resolves to an error message, or to '' if the command wasn't rejected. */
export function runDefaultAction(target: ClusterTarget, servers: State['servers']): Promise<string> {
  if (target.kind === 'message') return actions.command('deliver', { message: target.message });
  if (target.kind === 'client') sendWrite();
  if (target.kind === 'link' || target.kind === 'client') return Promise.resolve('');
  const { server } = target;
  return actions.command(servers[server]?.status === 'down' ? 'restart' : 'crash', { server });
}
