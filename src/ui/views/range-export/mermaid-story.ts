/** Writes the rows of a story's sequence figure as a Mermaid sequence diagram. */
import { labelText } from '../../../figures/story/arrows.ts';
import { partitionText } from '../../../figures/story/network.ts';
import {
  type Arrow,
  type Band,
  type Mark,
  nameOfParty,
  partsOf,
  type Row,
  sectionsOf,
  type Story,
} from '../../../figures/story/types.ts';
import { allServersOf, diagramCode, wrappedLabel } from './mermaid.ts';

export function mermaidStory(story: Story): string {
  const {
    title,
    warnings,
    fork,
    sequence: { parties, serverNames },
  } = story;
  const serverCount = parties.filter((party) => party > 0).length;
  const noteOverAll = (text: string): readonly string[] =>
    text.trim() === '' ? [] : [`Note over ${allServersOf(serverCount)}: ${wrappedLabel(text, serverCount)}`];
  const lines = partsOf(story).flatMap((part) => {
    const linesBySection = part.sequence.sections.map((): string[] => []);
    for (const row of part.sequence.rows) linesBySection[row.section]!.push(...linesOf(row, noteOverAll));
    const own = sectionsOf(part).flatMap(({ label, caption, violation }, i) => [
      ...linesBySection[part.first + i]!,
      ...noteOverAll(`${label} ${caption}`),
      ...noteOverAll(violation ? `${violation.headline}. ${violation.detail}` : ''),
    ]);
    const keyword = part === fork?.parts.find(({ heading }) => heading !== '') ? 'alt' : 'else';
    return part.heading === '' ? own : [`${keyword} ${part.heading}`, ...own];
  });
  if (fork) lines.push('end');
  const clients = parties.filter((party) => party < 0).map((party) => nameOfParty(party));
  return diagramCode(
    {
      heading: title === '' ? 'Raft' : `Raft · ${title}`,
      warning: warnings.join(' · '),
      serverCount,
      serverNames,
      clients,
    },
    lines,
  );
}

function linesOf({ subject, marks }: Row, noteOverAll: (text: string) => readonly string[]): readonly string[] {
  const notes = marks.flatMap((mark) => noteOver(mark.party, noteText(mark, subject === null)));
  switch (subject?.kind) {
    case 'arrow':
      return [...arrowLines(subject), ...notes];
    case 'band':
      return [...bandLines(subject), ...notes];
    case 'partition':
      return noteOverAll(partitionText(null, subject));
    default:
      return [...noteOverAll(subject?.text ?? ''), ...notes];
  }
}

const noteOver = (party: number, text: string): readonly string[] =>
  text === '' ? [] : [`Note over ${nameOfParty(party)}: ${wrappedLabel(text)}`];

/** The arrows already tell a follower's term and log. */
function noteText({ state, log, notes, tags }: Mark, hasNoArrow: boolean): string {
  const hasRole = state?.status === 'up' && (state.role === 'leader' || hasNoArrow || notes.length > 0);
  const terms = log?.cells.map(({ term, look, text }) => (look === 'snapshot' ? `snapshot ${text}` : term));
  return [
    ...notes.map(([, text]) => (text === 'appends' ? `appends ${log?.cells.at(-1)?.text}` : text)),
    hasRole && `${state.role === 'preCandidate' ? 'pre-candidate' : state.role} in term ${state.term}`,
    hasNoArrow && notes.length === 0 && terms && `log ${log!.hiddenCount > 0 ? '… ' : ''}${terms.join(' ')}`,
    ...tags.map(([, text]) => text),
  ]
    .filter(Boolean)
    .join(', ');
}

/** Mermaid's arrows are horizontal, so a message that bends is a note where it leaves and an arrow where it ends. */
function arrowLines(arrow: Arrow): readonly string[] {
  const { from, to, isReply, isLost, part, holdup, serverNames } = arrow;
  const label = labelText(arrow);
  if (part === 'departure') return noteOver(from, `${label} for ${nameOfParty(to, serverNames)}: ${holdup ?? 'sent'}`);
  const remark = isLost ? ', lost' : part === 'arrival' ? ', sent earlier' : '';
  return [
    `${nameOfParty(from)}${isReply ? '--' : '-'}${isLost ? 'x' : '>>'}${nameOfParty(to)}: ${wrappedLabel(label + remark)}`,
  ];
}

/** One arrow for each server: the hub's message to it or, if none arrives in this band, its message to the hub. */
function bandLines({ hub, exchanges }: Band): readonly string[] {
  return exchanges.map(({ party, fromHub, toHub }) =>
    fromHub === ''
      ? `${nameOfParty(party)}-->>${nameOfParty(hub)}: ${wrappedLabel(toHub)}`
      : `${nameOfParty(hub)}->>${nameOfParty(party)}: ${wrappedLabel(fromHub)}`,
  );
}
