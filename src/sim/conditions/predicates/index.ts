/**
 * The code that evaluates conditions. Only the simulation imports it; the page needs just their definitions. A
 * condition is something that a run can wait for. Each predicate says whether an event made its condition true.
 */
import type { ConditionName } from '../index.ts';
import { CLIENT_PREDICATES } from './clients.ts';
import { ELECTION_PREDICATES } from './elections.ts';
import { NETWORK_PREDICATES } from './network.ts';
import { REPLICATION_PREDICATES } from './replication.ts';
import { SAFETY_PREDICATES } from './safety.ts';
import type { ConditionPredicate, ConditionPredicates } from './types.ts';

const PREDICATES: ConditionPredicates = {
  ...ELECTION_PREDICATES,
  ...REPLICATION_PREDICATES,
  ...CLIENT_PREDICATES,
  ...NETWORK_PREDICATES,
  ...SAFETY_PREDICATES,
};

/** The predicate expects arguments that `parseCondition` has validated. */
export const predicateFor = (name: ConditionName): ConditionPredicate => PREDICATES[name] as ConditionPredicate;
