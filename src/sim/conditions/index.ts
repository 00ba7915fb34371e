/** The registry of conditions. */
import type { ConditionDefinition } from './define.ts';
import { CONDITIONS } from './definitions.ts';

export { CONDITIONS };

/** A condition is something that a run can wait for, such as a leader being elected. */
export type ConditionName = (typeof CONDITIONS)[number]['id'];

const BY_NAME = new Map<string, ConditionDefinition<ConditionName>>(
  CONDITIONS.map((condition) => [condition.id, condition]),
);

export const findCondition = (name: string): ConditionDefinition<ConditionName> | undefined => BY_NAME.get(name);
