/** Writes the rows of a story's sequence figure as a Mermaid sequence diagram. */
import { labelText } from '#figures/story/labels/arrows.ts';
import { partitionText } from '#figures/story/sequence/network.ts';
import {
  type Arrow,
  type Band,
  type Cell,
  type Mark,
  nameOfParty,
  partsOf,
  type Row,
  sectionsOf,
  type Story,
} from '#figures/story/types.ts';
import { formatList } from '#narration/index.ts';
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
    const lastCells = new Map<number, Cell | undefined>();
    for (const row of part.sequence.rows) {
      linesBySection[row.section]!.push(...linesOf(row, lastCells, noteOverAll));
      for (const { party, log } of row.marks) if (log) lastCells.set(party, log.cells.at(-1));
    }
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

/** `lastCells` says where each server's log ended in the earlier rows. */
function linesOf(
  { subject, marks }: Row,
  lastCells: ReadonlyMap<number, Cell | undefined>,
  noteOverAll: (text: string) => readonly string[],
): readonly string[] {
  const appendedBy = ({ party, log }: Mark): string => newEntriesText(log?.cells ?? [], lastCells.get(party));
  const notes = marks.flatMap((mark) => noteOver(mark.party, noteText(mark, subject === null, appendedBy(mark))));
  switch (subject?.kind) {
    case 'arrow':
      return [...arrowLines(subject), ...notes];
    case 'band': {
      // A band can have several rounds, and the leader may have appended between them, as it does with C_new.
      const leader = marks.find(({ party }) => subject.direction === 'fromHub' && party === subject.hub);
      const appended = leader ? appendedBy(leader) : '';
      return [...bandLines(subject), ...noteOver(subject.hub, appended && `has appended ${appended}`), ...notes];
    }
    case 'partition':
      return noteOverAll(partitionText(null, subject));
    default:
      return [...noteOverAll(subject?.text ?? ''), ...notes];
  }
}

const noteOver = (party: number, text: string): readonly string[] =>
  text === '' ? [] : [`Note over ${nameOfParty(party)}: ${wrappedLabel(text)}`];

/** Names the entries of a leader's last term that come after `known`, or returns ''. */
function newEntriesText(cells: readonly Cell[], known: Cell | undefined): string {
  const added = cells.filter(
    ({ index, term, look }) => index > (known?.index ?? 0) && term === cells.at(-1)!.term && look !== 'snapshot',
  );
  const names = added.flatMap((cell) => {
    const previous = cells[cells.indexOf(cell) - 1] ?? known;
    const first = (previous?.index ?? 0) + 1;
    const last = cell.index - 1;
    if (first > last) return cell.text;
    // The row has no boxes for these entries, so they may be from an earlier leader.
    if ((previous?.term ?? 1) !== cell.term) return ['…', cell.text];
    return [first === last ? `entry ${first}` : `entries ${first}–${last}`, cell.text];
  });
  return formatList(names, 'and');
}

/** The arrows already tell a follower's term and log. */
function noteText({ state, log, notes, tags }: Mark, hasNoArrow: boolean, appended: string): string {
  const hasRole = state?.status === 'up' && (state.role === 'leader' || hasNoArrow || notes.length > 0);
  const terms = log?.cells.map(({ term, look, text }) => (look === 'snapshot' ? `snapshot ${text}` : term));
  return [
    ...notes.map(([, text]) => (text === 'appends' ? `appends ${appended}`.trim() : text)),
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

/** An election has its requests and then its votes. Elsewhere, a reply is drawn only if its request isn't. */
function bandLines({ hub, direction, exchanges }: Band): readonly string[] {
  const requests = exchanges.filter(({ fromHub }) => fromHub !== '');
  const replies = exchanges.filter(({ fromHub, toHub }) => toHub !== '' && (direction === 'toHub' || fromHub === ''));
  return [
    ...requests.map(({ party, fromHub }) => `${nameOfParty(hub)}->>${nameOfParty(party)}: ${wrappedLabel(fromHub)}`),
    ...replies.map(({ party, toHub }) => `${nameOfParty(party)}-->>${nameOfParty(hub)}: ${wrappedLabel(toHub)}`),
  ];
}
