/** A client's request and its result, for its bar, its card and screen readers. */
import type { OperationBar } from '../../history/client-verdict.ts';
import { requestText } from './conflict-headline.ts';
import { formatClock } from '../core/numbers.ts';

/** The longest first: the one that fits is shown. */
export function barLabels(bar: OperationBar): readonly string[] {
  const labels = outcomeLabels(bar);
  if (bar.stale) return [...labels.map((label) => `${label}: stale`), 'stale'];
  return bar.retries === undefined ? labels : [`${labels[0]}${timesSent(bar)}`, ...labels];
}

const timesSent = ({ retries = 0 }: OperationBar): string =>
  retries === 0 ? '' : ` (sent ${retries === 1 ? 'twice' : `${retries + 1} times`})`;

function outcomeLabels(bar: OperationBar): readonly string[] {
  const { client, op, key, value, outcome } = bar;
  const asked = requestText(bar);
  switch (outcome) {
    case 'pending':
      return [`${asked}, no response yet`, asked];
    case 'gaveUp':
      return [`${asked}, not executed`, 'not executed'];
    case 'unknown': {
      const told = `${asked}, ${bar.expired ? 'session expired' : 'no response'}`;
      const short = [told, `${asked}?`];
      return op === 'get' ? short : [`${told}: C${client} can’t tell whether the write took effect`, ...short];
    }
    case 'done':
      if (op === 'get')
        return value === null
          ? [`reads ${key}: no value`, 'no value']
          : [`reads ${key}=${value}`, `got ${key}=${value}`, `got ${value}`];
      return op === 'increment' ? [`${asked} returns ${value}`, `${asked}: ${value}`] : [asked];
  }
}

const UNANSWERED = {
  pending: 'is waiting for a response',
  unknown: 'gets no response',
  gaveUp: 'gives up without the request being executed',
} as const;

/** "C1 reads x and gets 1". */
export function barSentence({ client, op, key, value, outcome, expired }: OperationBar): string {
  const shown = value === '' ? 'an empty string' : (value ?? 'no value');
  const [does, hears] = {
    set: [outcome === 'done' ? `sets ${key} to ${shown}` : `tries to set ${key} to ${shown}`, 'gets a confirmation'],
    get: [`${outcome === 'done' ? 'reads' : 'tries to read'} ${key}`, `gets ${shown}`],
    increment: [`${outcome === 'done' ? 'increments' : 'tries to increment'} ${key}`, `gets ${shown}`],
    delete: [
      `${outcome === 'done' ? 'deletes' : 'tries to delete'} ${key}`,
      `learns that ${key} ${value === null ? 'had no value' : `was ${shown}`}`,
    ],
  }[op];
  if (expired) return `C${client} ${does} and learns that its session has expired`;
  return `C${client} ${does} and ${outcome === 'done' ? hears : UNANSWERED[outcome]}`;
}

/** Of an operation in a conflict of `size`. Alone it needs no number, which could be taken for a value. */
export const conflictSign = (number: number, size: number): string => (size === 1 ? '!' : String(number));

export const barTimes = ({ from, to }: OperationBar): string =>
  to === Infinity ? `since ${formatClock(from)} s` : `from ${formatClock(from)} to ${formatClock(to)} s`;

/** `conflict`: the operations that are not linearizable, if there are any. */
export function barName(bar: OperationBar, conflict: readonly OperationBar[]): string {
  const told = `${barSentence(bar)}${timesSent(bar)}, ${barTimes(bar)}.`;
  if (bar.stale) return `${told} The result is stale.`;
  const others = conflict.filter(({ id }) => id !== bar.id);
  if (others.length === conflict.length) {
    return bar.point === undefined
      ? told
      : `${told} A possible linearization point is at ${formatClock(Math.round(bar.point))} s.`;
  }
  return `${told} ${others.length === 0 ? 'This result is not linearizable' : `Conflicts with: ${others.map(barSentence).join('; ')}`}.`;
}
