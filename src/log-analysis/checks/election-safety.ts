import { formatList } from '../../sim/util/english.ts';
import type { CheckContext } from './context.ts';

export function checkElectionSafety({ leadersByTerm, nameOf, cite, report }: CheckContext): void {
  for (const [term, leaders] of leadersByTerm) {
    if (leaders.size < 2) continue;
    const servers = [...leaders.keys()];
    const count = servers.length === 2 ? 'Two' : String(servers.length);
    report({
      check: 'electionSafety',
      isProven: true,
      headline: `${count} leaders in term ${term}: ${formatList(servers.map(nameOf), 'and')}`,
      servers,
      term,
      evidence: [...leaders.values()].map((position) => cite(position, `is leader in term ${term}`, ['term', 'role'])),
    });
  }
}
