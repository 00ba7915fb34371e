/** From a start as the page names it to the world that is searched. */
import { act, catchUp, createHistory, forkWorld, type World } from '../../sim/index.ts';
import { claimInquiry, logsInquiry, needOf, SMALL_CLUSTER, withAllRules, worldAfter } from '../index.ts';
import type { Inquiry } from '../types.ts';
import type { Start } from './protocol.ts';

export interface Begun {
  readonly world: World;
  /** The same, with the rule off that the start names. */
  readonly searched: World;
  /** What the start comes with; null for a moment of a run. */
  readonly inquiry: Inquiry | null;
}

export function begin(start: Start): Begun {
  const { world, inquiry } = worldOf(start);
  const searched = forkWorld(world);
  searched.run = { ...world.run, commands: world.run.commands.slice(0, world.nextCommand) };
  if (start.off && !world.unsafe.includes(start.off)) act(searched, 'setRule', { rule: start.off, state: 'off' });
  return { world, searched, inquiry };
}

function worldOf(start: Start): Omit<Begun, 'searched'> {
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

function inquiryOf(start: Exclude<Start, { kind: 'moment' }>): Inquiry {
  switch (start.kind) {
    case 'small':
      return SMALL_CLUSTER;
    case 'logs':
      return logsInquiry(start.logs);
    case 'claim':
      return claimInquiry(start.claim);
    case 'rule': {
      const need = needOf(start.rule);
      if (need.kind !== 'search') throw new Error(need.why);
      return start.on ? withAllRules(need.inquiry) : need.inquiry;
    }
  }
}
