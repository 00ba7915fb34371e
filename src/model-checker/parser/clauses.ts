/** Splits normalized text into the main question and its clauses: "while S1 is down" and "before S2 crashes". */
import type { NamedCondition } from '../../sim/conditions/parse.ts';
import type { ModelCheckQuery, QueryGoal } from '../types.ts';
import { matchCondition } from './condition-phrases.ts';
import { matchGrammar } from './grammar.ts';

const SERVERS = 's[1-9]\\d*(?: (?:and )?s[1-9]\\d*)*';
const DOWN = `(?:(?:even )?(?:if|when|while|with|though)|although) (${SERVERS}) (?:be |stays? |remains? )?(?:down|dead|offline|crashed)`;
const DOWN_CLAUSE = new RegExp(`^${DOWN} | ${DOWN}(?=$| before | without )`);

/** `matchMain` parses the text that remains without the clauses. Returns null unless every word is understood. */
export function matchQuery(
  normalized: string,
  matchMain: (main: string) => QueryGoal | null = matchGoal,
): ModelCheckQuery | null {
  const [clause, leading, trailing] = DOWN_CLAUSE.exec(normalized) ?? [];
  const rest = clause === undefined ? normalized : normalized.replace(clause, '');
  const servers = (leading ?? trailing)?.match(/\d+/g)?.map(Number);
  const down = servers && { down: [...new Set(servers)] };
  const whole = matchMain(rest);
  if (whole !== null) return { ...whole, ...down };
  const [, main, excluded] = /^(.+) (?:before|without) (.+)$/.exec(rest) ?? [];
  if (main === undefined || excluded === undefined) return null;
  const goal = matchMain(main);
  const without = goal && conditionOf(matchGoal(excluded));
  return goal && without && { ...goal, without, ...down };
}

function matchGoal(normalized: string): QueryGoal | null {
  const goal = matchGrammar(normalized);
  if (goal !== null) return goal;
  const condition = matchCondition(normalized);
  return condition && { kind: 'condition', condition };
}

/** Only conditions can be excluded. Returns null if no condition means exactly the same as the question. */
function conditionOf(goal: QueryGoal | null): NamedCondition | null {
  switch (goal?.kind) {
    case 'condition':
      return goal.condition;
    case 'breaks':
      return { name: 'violation', args: { property: goal.property } };
    case 'wins': {
      const { kind: _kind, server, ...details } = goal;
      return Object.keys(details).length === 0 ? { name: 'leaderElected', args: { server } } : null;
    }
    default:
      return null;
  }
}
