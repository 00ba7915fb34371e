import { memo, type ReactNode } from 'react';
import { TermBullet } from '../../kit/glyphs/index.ts';
import { sentence } from '../../kit/jsx/text-run.ts';
import { linkRules, type RuleLink } from '../../../formats/rule-links.ts';
import { actions } from '../../store/index.ts';
import { openRuleLabel } from './rule-label.ts';
import styles from './Prose.module.css';
import { subscriptedParts } from './SubscriptText.tsx';

/** Renders lesson text. The names of cited rules are buttons, unless the text is inside another control. */
export const Prose = memo(function Prose({
  text,
  isInsideControl = false,
}: {
  readonly text: string;
  readonly isInsideControl?: boolean;
}) {
  const parts = parseProse(text).flatMap((part) => drawPart(part, isInsideControl));
  return sentence(text, parts);
});

function drawPart(part: ParsedProse, isInsideControl: boolean): ReactNode {
  if (typeof part === 'string') return subscriptedParts(part);
  switch (part.kind) {
    case 'server':
      return <b className={styles.server} translate="no">{`S${part.server}`}</b>;
    case 'term':
      return <TermBullet term={part.term} size={24} label={String(part.term)} />;
    case 'code':
      return <code className={styles.code}>{part.text}</code>;
    case 'rule':
      return (
        <span className={styles.unbroken}>
          {part.before}
          {isInsideControl ? part.name : <RuleButton {...part} />}
          {part.after}
        </span>
      );
  }
}

function RuleButton({ rule, name }: RuleLink) {
  return (
    <button
      type="button"
      className={styles.rule}
      aria-label={openRuleLabel(rule)}
      onClick={() => actions.openRule(rule)}
    >
      {name}
    </button>
  );
}

type ParsedProse =
  | string
  | { readonly kind: 'server'; readonly server: number }
  | { readonly kind: 'term'; readonly term: number }
  /** A rule with the punctuation around it. A browser would otherwise break the line on either side of a button. */
  | (RuleLink & { readonly kind: 'rule'; readonly before: string; readonly after: string })
  /** Text between backticks, such as a command, a log or a variable from Figure 2. */
  | { readonly kind: 'code'; readonly text: string };

const TOKEN_PATTERN = /`([^`]+)`|\bS(\d{1,2})\b|\b([Tt]erm )(\d{1,4})\b/g;
const OPENING_PUNCTUATION = /\($/;
const CLOSING_PUNCTUATION = /^[).,:;?]+/;

/** Splits lesson text into plain strings, code, servers (S3), terms (term 4) and rules. */
export function parseProse(text: string): readonly ParsedProse[] {
  return linkRules(text).flatMap((part, i, parts) => {
    const [previous, next] = [parts[i - 1], parts[i + 1]];
    if (typeof part !== 'string')
      return {
        ...part,
        kind: 'rule',
        before: find(OPENING_PUNCTUATION, previous),
        after: find(CLOSING_PUNCTUATION, next),
      };
    const rest = previous ? part.replace(CLOSING_PUNCTUATION, '') : part;
    return parseTokens(next ? rest.replace(OPENING_PUNCTUATION, '') : rest);
  });
}

const find = (pattern: RegExp, part?: string | RuleLink) => (typeof part === 'string' && pattern.exec(part)?.[0]) || '';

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
