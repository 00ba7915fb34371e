/** What the tool Members says. */
import { plural, serverNames } from '../../../../narration/index.ts';

export const membershipCardText = {
  card: 'Change the members',
  add: 'Add a server',
  addLearner: 'Add a learner',
  addTwo: 'Add two at once',
  orClick: 'Or click the servers that shall join or leave.',
  from: (before: string, after: string) => `${before} → ${after}`,
  change: 'Change',
  oneMore: (id: number) => `Add S${id} too`,
  back: 'Back',
  replace: (old: number, fresh: number) => `Replace S${old} with S${fresh}`,
  unaware: (id: number, isProtected: boolean) =>
    `S${id} is out and was not told: ${isProtected ? 'it goes on asking for votes' : 'it can depose leaders'} (MC-12).`,
  switchOff: (id: number) => `Switch S${id} off`,
  replaced: (old: number, fresh: number) => `S${fresh} has replaced S${old}, which stays off for good.`,
  catchUp: (servers: readonly number[], round: number, upTo: number) =>
    `${serverNames(servers)} ${plural(servers.length, 'catches', 'catch')} up first: round ${round}, up to entry ${upTo}.`,
  both: 'Now old and new members must both agree.',
} as const;
