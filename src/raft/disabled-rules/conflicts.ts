import { DISABLED_RULES, type DisabledRuleId } from './index.ts';

/**
 * Returns the disabled rule in `ids` that replaces the same function as `id`, if any. The two cannot be used together,
 * because one would override the other.
 */
export function conflictingDisabledRule(
  id: DisabledRuleId,
  ids: readonly DisabledRuleId[],
): DisabledRuleId | undefined {
  const { group, functions } = DISABLED_RULES[id].replacement;
  return ids.find((otherId) => {
    const other = DISABLED_RULES[otherId].replacement;
    return otherId !== id && other.group === group && Object.keys(other.functions).some((name) => name in functions);
  });
}
