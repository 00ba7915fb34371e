/** Finds the parts of lesson text that the page draws in a special way. */
import { linkRules, type RuleLink } from './rule-links.ts';

export type ParsedProse =
  | string
  | { readonly kind: 'server'; readonly server: number }
  | { readonly kind: 'term'; readonly term: number }
  /** A Raft rule, which is drawn as a button. It includes the adjacent punctuation, so that no line breaks there. */
  | (RuleLink & { readonly kind: 'rule'; readonly before: string; readonly after: string })
  /** Text between backticks, such as a command, a log or a variable from Figure 2. */
  | { readonly kind: 'code'; readonly text: string };

const TOKEN_PATTERN = /`([^`]+)`|\bS(\d{1,2})\b|\b([Tt]erm )(\d{1,4})\b/g;
const OPENING_PUNCTUATION = /\($/;
const CLOSING_PUNCTUATION = /^[).,:;?]+/;

/** Splits lesson text into plain strings, code, servers (S3), terms (term 4) and rules. */
export function parseProse(text: string): readonly ParsedProse[] {
  return linkRules(text).flatMap((part, i, parts) => {
    const previous = parts[i - 1];
    const next = parts[i + 1];
    if (typeof part !== 'string')
      return {
        ...part,
        kind: 'rule',
        before: matchInText(OPENING_PUNCTUATION, previous),
        after: matchInText(CLOSING_PUNCTUATION, next),
      };
    const withoutClosingPunctuation = previous ? part.replace(CLOSING_PUNCTUATION, '') : part;
    return parseTokens(next ? withoutClosingPunctuation.replace(OPENING_PUNCTUATION, '') : withoutClosingPunctuation);
  });
}

const matchInText = (pattern: RegExp, part?: string | RuleLink) =>
  (typeof part === 'string' && pattern.exec(part)?.[0]) || '';

function parseTokens(text: string): readonly ParsedProse[] {
  const parts: ParsedProse[] = [];
  let position = 0;
  for (const match of text.matchAll(TOKEN_PATTERN)) {
    const [matchedText, code, server, termPrefix, term] = match;
    const precedingText = text.slice(position, match.index) + (termPrefix ?? '');
    if (precedingText !== '') parts.push(precedingText);
    if (code !== undefined) parts.push({ kind: 'code', text: code });
    else if (server !== undefined) parts.push({ kind: 'server', server: Number(server) });
    else parts.push({ kind: 'term', term: Number(term) });
    position = match.index + matchedText.length;
  }
  if (position < text.length) parts.push(text.slice(position));
  return parts;
}
