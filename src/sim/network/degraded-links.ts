/** Links that are not cut, but flaky or slow in one direction. */
import type { ServerId } from '../../raft/core/types.ts';
import type { DegradedLink } from '../state/types.ts';
import type { World } from '../state/world.ts';

/** Returns the link's extra loss and delay, or undefined if it has none. */
export const findDegradedLink = ({ degradedLinks }: World, from: ServerId, to: ServerId): DegradedLink | undefined =>
  degradedLinks.length === 0 ? undefined : degradedLinks.find((link) => link.from === from && link.to === to);

export function degradeLink(world: World, from: ServerId, to: ServerId, change: Partial<DegradedLink>): void {
  const existingLink = findDegradedLink(world, from, to);
  const link = { from, to, loss: 0, delay: 0, ...existingLink, ...change };
  const otherLinks = world.degradedLinks.filter((other) => other !== existingLink);
  world.degradedLinks = link.loss === 0 && link.delay === 0 ? otherLinks : [...otherLinks, link];
}
