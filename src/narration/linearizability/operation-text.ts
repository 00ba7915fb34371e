/** What a client asked and was told: on its bar, on a card, and aloud. */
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
      return [`${asked}, no answer yet`, asked];
    case 'gaveUp':
      return [`${asked}, not executed`, 'not executed'];
    case 'unknown': {
      const told = `${asked}, ${bar.expired ? 'session expired' : 'no answer'}`;
      const short = [told, `${asked}?`];
      return op === 'get' ? short : [`${told}: C${client} cannot know if it happened`, ...short];
    }
    case 'done':
      if (op === 'get')
        return value === null
          ? [`reads ${key}: no value`, 'no value']
          : [`reads ${key}=${value}`, `got ${key}=${value}`, `got ${value}`];
      return op === 'increment' ? [`${asked} gives ${value}`, `${asked}: ${value}`] : [asked];
  }
}

const UNANSWERED = { pending: 'waits', unknown: 'gets no answer', gaveUp: 'gives up; it was not executed' } as const;

/** "C1 asks for x and gets 1". */
export function barSentence({ client, op, key, value, outcome, expired }: OperationBar): string {
  const shown = value === '' ? 'an empty text' : (value ?? 'nothing');
  const [does, hears] = {
    set: [`sets ${key} to ${shown}`, 'has its answer'],
    get: [`asks for ${key}`, `gets ${shown}`],
    increment: [`adds 1 to ${key}`, `gets ${shown}`],
    delete: [`deletes ${key}`, `hears that it held ${shown}`],
  }[op];
  if (expired) return `C${client} ${does} and hears that its session has expired`;
  return `C${client} ${does} and ${outcome === 'done' ? hears : UNANSWERED[outcome]}`;
}

/** Of an operation in a conflict of `size`. Alone it needs no number, which could be taken for a value. */
export const conflictSign = (number: number, size: number): string => (size === 1 ? '!' : String(number));

export const barTimes = ({ from, to }: OperationBar): string =>
  to === Infinity ? `since ${formatClock(from)} s` : `from ${formatClock(from)} to ${formatClock(to)} s`;

/** `conflict`: the operations that no order explains, if there are any. */
export function barName(bar: OperationBar, conflict: readonly OperationBar[]): string {
  const told = `${barSentence(bar)}${timesSent(bar)}, ${barTimes(bar)}.`;
  if (bar.stale) return `${told} That is stale.`;
  const others = conflict.filter(({ id }) => id !== bar.id);
  if (others.length === conflict.length) {
    return bar.point === undefined ? told : `${told} It can have happened at ${formatClock(Math.round(bar.point))} s.`;
  }
  return `${told} ${others.length === 0 ? 'No order explains it' : `Conflicts with: ${others.map(barSentence).join('; ')}`}.`;
}
