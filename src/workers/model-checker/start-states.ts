/** From a start as the page names it to the world that is searched. */
import { catchUp, createHistory } from '../../history/index.ts';
import { executeCommand, forkWorld, type World } from '../../sim/index.ts';
import {
  problemForClaim,
  problemForLogs,
  getRuleNecessity,
  SMALL_CLUSTER_PROBLEM,
  withAllRules,
  worldAfter,
} from '../../model-checker/index.ts';
import type { ModelCheckProblem } from '../../model-checker/types.ts';
import type { ModelCheckStart } from './protocol.ts';

export interface StartState {
  readonly world: World;
  /** The same, with the rule off that the start names. */
  readonly searched: World;
  /** What the start comes with; null for a moment of a run. */
  readonly inquiry: ModelCheckProblem | null;
}

export function createStartState(start: ModelCheckStart): StartState {
  const { world, inquiry } = worldOf(start);
  const searched = forkWorld(world);
  searched.run = { ...world.run, commands: world.run.commands.slice(0, world.nextCommand) };
  if (start.off && !world.unsafe.includes(start.off))
    executeCommand(searched, 'setRule', { rule: start.off, state: 'off' });
  return { world, searched, inquiry };
}

function worldOf(start: ModelCheckStart): Omit<StartState, 'searched'> {
  if (start.kind !== 'moment') {
    const inquiry = inquiryOf(start);
    return { world: worldAfter(inquiry.run), inquiry };
  }
  const { run, moment } = start;
  const history = createHistory(run);
  // Nothing can be chosen before all servers have started.
  catchUp(history, { ...moment, events: Math.max(moment.events, run.options.servers) }, () => false);
  return { world: history.world, inquiry: null };
}

function inquiryOf(start: Exclude<ModelCheckStart, { kind: 'moment' }>): ModelCheckProblem {
  switch (start.kind) {
    case 'small':
      return SMALL_CLUSTER_PROBLEM;
    case 'logs':
      return problemForLogs(start.logs);
    case 'claim':
      return problemForClaim(start.claim);
    case 'rule': {
      const need = getRuleNecessity(start.rule);
      if (need.kind !== 'search') throw new Error(need.why);
      return start.on ? withAllRules(need.problem) : need.problem;
    }
  }
}
