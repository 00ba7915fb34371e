/** Bounds that give a question its chance, and let a search end soon. */
import { lastIndex } from '../raft/index.ts';
import { messagesInFlight, type World } from '../sim/index.ts';
import { ELECTIONS_ONLY } from './bounds.ts';
import { boundsForLogs } from './log-planner/problem.ts';
import type { ModelCheckBounds, ModelCheckQuery } from './types.ts';

/** By the number of servers: each one more multiplies the steps that are possible. */
const STEPS = [16, 16, 16, 14, 10, 9];

export function defaultBoundsFor(world: World, query: ModelCheckQuery): ModelCheckBounds {
  const { nodes, dials } = world;
  const term = Math.max(...nodes.map(({ server }) => server.persistent.currentTerm));
  const last = Math.max(...nodes.map(({ server }) => lastIndex(server.persistent.log)));
  // So do messages in flight, which also tell the servers apart.
  const isBusy = messagesInFlight(world).length >= nodes.length;
  const steps = (STEPS[nodes.length] ?? STEPS.at(-1)!) - Number(isBusy);
  const usual = {
    ...ELECTIONS_ONLY,
    steps,
    term: term + 2,
    writes: 2,
    crashes: 1,
    snapshots: Number(dials.compactAfter > 0),
  };
  const upTo = (highest = 0, index = 0): ModelCheckBounds => ({
    ...usual,
    term: Math.max(usual.term, highest),
    writes: Math.min(steps, Math.max(usual.writes, index - last)),
  });
  switch (query.kind) {
    case 'wins':
    case 'votes':
      return upTo(query.term);
    case 'entryCommitted':
    case 'entryApplied':
      return upTo(query.term, query.index);
    case 'staleRead':
      return { ...usual, writes: 1, reads: 1 };
    case 'logs':
      return boundsForLogs(query.logs);
    case 'expect': {
      const asks = (...names: string[]) => names.some((name) => name in query.expect);
      const snapshots = asks('lastIncludedIndex') ? 1 : usual.snapshots;
      return {
        ...usual,
        writes: asks('store') ? 0 : usual.writes,
        snapshots,
        changes: Number(asks('members', 'goesBy')),
      };
    }
    case 'condition': {
      const { name, args } = query.condition;
      const about = `${name} ${args['kind']}`;
      return {
        ...upTo(Number(args['term'] ?? 0), Number(args['index'] ?? 0)),
        // Otherwise the shortest way to make the running servers agree is to crash the one that differs.
        crashes: name === 'logsAgree' ? 0 : usual.crashes,
        snapshots: /snapshot/.test(about) ? 1 : usual.snapshots,
        changes: Number(/membersChange|becomesVoter/.test(about)),
        transfers: Number(/successorStarts|timeoutNow/.test(about)),
      };
    }
    default:
      return usual;
  }
}
