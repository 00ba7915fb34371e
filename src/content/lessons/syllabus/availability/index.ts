/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { backWithTerm17 } from './back-with-term-17.ts';
import { countingLeader } from './counting-leader.ts';
import { deafLeader } from './deaf-leader.ts';
import { halfOfTheLinks } from './half-of-the-links.ts';
import { handingOver } from './handing-over.ts';

export const availability: readonly Lesson[] = [
  backWithTerm17,
  countingLeader,
  deafLeader,
  halfOfTheLinks,
  handingOver,
];
