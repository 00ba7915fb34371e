/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { figure8 } from './figure-8.ts';
import { figure8Rule } from './figure-8-rule.ts';
import { figure8WithThreeServers } from './three-servers.ts';

export const safety: readonly Lesson[] = [figure8, figure8Rule, figure8WithThreeServers];
