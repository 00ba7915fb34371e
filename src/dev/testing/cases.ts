/**
 * So many random cases as fit into every day's run; `npm test -- --long` tries them many times over. Cases are numbered,
 * so the long run begins with those of every day, and one that fails has the same number in both.
 */
export const cases = (everyday: number): number => everyday * Number(process.env['RAFTARIUM_TIMES'] ?? 1);
