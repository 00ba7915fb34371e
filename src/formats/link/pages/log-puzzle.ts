/**
 * Reads and writes a link to a log puzzle, such as `#log-puzzles?logs=1.1.2,1.1,empty&terms=S1:3&down=S2&first=4`.
 * `logs` has the terms of each server's entries, `terms` the currentTerms, and `first` the index of the first entry. If
 * a log was typed as anything but a list of terms, the texts are encoded in `text` instead of `logs`.
 */
import { MAX_FIRST_INDEX, MAX_TYPED_TERM } from '#sim/starting-logs/parser/limits.ts';
import { isInteger } from '#sim/util/validation.ts';
import { MAX_FORM_SERVERS } from '../../cluster-sizes.ts';
import { linkMessages } from '../messages.ts';
import { isList } from '../payload/values.ts';
import { writePageLink } from '../page-paths.ts';
import { type LinkParameters, shorten } from '../parameters.ts';
import type { LogPuzzle } from '../types.ts';
import { packValue, unpackValue } from './packed-value.ts';

export const LOG_PUZZLE_PARAMETERS: readonly string[] = ['logs', 'text', 'terms', 'down', 'first'];

/** Far more characters than a log that the page accepts. A link omits the rest of a longer text. */
const MAX_TEXT_LENGTH = 500;
const EMPTY_LOG = 'empty';

type Problem = { readonly problem: string };

export async function writeLogPuzzleLink({ servers, firstIndex }: LogPuzzle): Promise<string> {
  const texts = servers.map(({ text }) => text.trim().slice(0, MAX_TEXT_LENGTH));
  if (texts.every((text) => text === '')) return writePageLink('logEditor');
  const terms = servers.flatMap(({ term }, i) => (term === null ? [] : `S${i + 1}:${term}`));
  const downServers = servers.flatMap(({ isDown }, i) => (isDown ? `S${i + 1}` : []));
  const params = [
    texts.every((text) => /^(\d+( \d+)*)?$/.test(text))
      ? `logs=${texts.map((text) => text.replaceAll(' ', '.') || EMPTY_LOG).join(',')}`
      : `text=${await packValue(texts)}`,
    ...(terms.length > 0 ? [`terms=${terms.join(',')}`] : []),
    ...(downServers.length > 0 ? [`down=${downServers.join(',')}`] : []),
    ...(firstIndex > 1 ? [`first=${firstIndex}`] : []),
  ];
  return `${writePageLink('logEditor')}?${params.join('&')}`;
}

export async function readLogPuzzle(params: LinkParameters): Promise<{ readonly logPuzzle: LogPuzzle } | Problem> {
  const texts = await readLogTexts(params);
  if ('problem' in texts) return texts;
  const badValue = (name: 'terms' | 'down'): Problem => ({
    problem: linkMessages.badValue(
      name,
      linkMessages.logPuzzleFormats[name](texts.length, MAX_TYPED_TERM),
      shorten(params.get(name)!),
    ),
  });
  const terms = readServerList(params.get('terms'), /^S?(\d):(\d+)$/i, texts.length);
  if (terms === null || [...terms.values()].some((term) => term > MAX_TYPED_TERM)) return badValue('terms');
  const downServers = readServerList(params.get('down'), /^S?(\d)$/i, texts.length);
  if (downServers === null) return badValue('down');
  const firstIndexText = params.get('first') ?? '1';
  const firstIndex = Number(firstIndexText);
  if (!/^\d+$/.test(firstIndexText) || !isInteger(firstIndex, 1, MAX_FIRST_INDEX))
    return { problem: linkMessages.badNumber('first', 1, MAX_FIRST_INDEX, shorten(firstIndexText)) };
  const servers = texts.map((text, i) => ({ text, term: terms.get(i + 1) ?? null, isDown: downServers.has(i + 1) }));
  return { logPuzzle: { firstIndex, servers } };
}

async function readLogTexts(params: LinkParameters): Promise<readonly string[] | Problem> {
  const packedTexts = params.get('text');
  if (packedTexts !== undefined && !params.has('logs')) {
    const unpacked = await unpackValue(packedTexts);
    if ('problem' in unpacked) return unpacked;
    return areValidTexts(unpacked.value) ? unpacked.value : { problem: linkMessages.damagedContents };
  }
  const logs = params.get('logs') ?? '';
  const texts = logs.split(',').map((log) => (log.toLowerCase() === EMPTY_LOG ? '' : log.replaceAll('.', ' ')));
  if (logs !== '' && areValidTexts(texts) && texts.every((text) => /^[\d ]*$/.test(text))) return texts;
  return {
    problem: linkMessages.badValue('logs', linkMessages.logPuzzleFormats.logs(MAX_FORM_SERVERS), shorten(logs)),
  };
}

const areValidTexts = (value: unknown): value is readonly string[] =>
  isList(value) &&
  isInteger(value.length, 1, MAX_FORM_SERVERS) &&
  value.every((text) => typeof text === 'string' && text.length <= MAX_TEXT_LENGTH);

/** `pattern` captures a server id and an optional number. Returns the numbers by id, or null if an item is invalid. */
function readServerList(
  text: string | undefined,
  pattern: RegExp,
  serverCount: number,
): ReadonlyMap<number, number> | null {
  const numbers = new Map<number, number>();
  for (const item of text?.split(',') ?? []) {
    const [, server, number] = pattern.exec(item) ?? [];
    if (!isInteger(Number(server), 1, serverCount) || numbers.has(Number(server))) return null;
    numbers.set(Number(server), Number(number));
  }
  return numbers;
}
