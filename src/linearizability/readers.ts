/** Who read from whom, where the values tell: a value that only one write can have made puts that write first. */
import type { Bar } from './bars.ts';
import { addTo } from './collections.ts';
import { ANYTHING, type Condition, holds } from './conditions.ts';
import type { Register } from './register.ts';
import type { Value } from './types.ts';

export interface Reader {
  readonly bar: Bar;
  /** False if an increment of unknown result could have made the value, too. */
  readonly certain: boolean;
}

/** For each write, the operations that depend on what it wrote. */
export function readersOf(register: Register, trusted: ReadonlySet<Bar>): ReadonlyMap<Bar, readonly Reader[]> {
  const { writes, precondition, initial } = register;
  const counted = new Map<Value, Bar[]>();
  for (const bar of trusted) {
    if (bar.answer.op === 'increment' && bar.answer.result !== undefined) addTo(counted, bar.answer.result, bar);
  }
  const firstUncounted = writes.increments.all.findLast((bar) => !trusted.has(bar) || bar.answer === bar.request);

  const readers = new Map<Bar, Reader[]>();
  for (const observer of trusted) {
    let bar = observer;
    let certain = true;
    let seen = precondition(bar.answer, ANYTHING);
    while (seen.rule === null && !holds(seen, initial)) {
      const source = onlySource(seen, observer);
      if (source === undefined) break;
      if (firstUncounted !== undefined && firstUncounted.closes >= observer.opens) {
        certain &&= !writes.sourcesOf(seen).includes(writes.increments);
      }
      const isKnown = readers.has(source);
      addTo(readers, source, { bar, certain });
      if (isKnown || source.request.op !== 'append') break;
      // An append passes on what it found, so it is a reader in its turn.
      bar = source;
      seen = precondition(source.request, seen);
    }
  }
  return readers;

  function onlySource(seen: Condition, observer: Bar): Bar | undefined {
    const found: Bar[] = [];
    const addEarliest = (bars: readonly Bar[] = []): void => {
      for (const bar of bars.slice(-2)) if (bar.closes >= observer.opens) found.push(bar);
    };
    for (const group of writes.sourcesOf(seen)) {
      if (group === writes.increments) for (const value of seen.listed) addEarliest(counted.get(value));
      else addEarliest(group.all);
      if (found.length > 1) return undefined;
    }
    return found[0];
  }
}
