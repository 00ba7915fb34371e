/** Divides a slide's picture into parts, for a screen that has room for only one, and picks the part to show first. */
import { slideDetailsIn, type SlidePart } from '#figures/story/emphasis/caption-reader.ts';
import type { Focus, FocusView } from '#formats/focus.ts';
import type { Slide } from './slides.ts';

/** `argument` is the diagram of Raft's safety argument (§5.4.3), and the two runs are the halves of a split view. */
type PicturePartName = FocusView | 'argument' | 'firstRun' | 'secondRun';

const LABELS: Readonly<Record<PicturePartName, string>> = {
  cluster: 'Cluster',
  logs: 'Logs',
  state: 'State',
  votes: 'Votes',
  replicas: 'Replicas',
  acknowledgments: 'Replies',
  timeline: 'Timeline',
  argument: 'Argument',
  firstRun: 'First run',
  secondRun: 'Second run',
};

interface PicturePart {
  readonly name: PicturePartName;
  readonly label: string;
  /** What the part draws. It keeps all of the slide's messages, clients and fields, because it is shown by itself. */
  readonly focus: Focus;
  /** The half of a split view, counted from 0. */
  readonly half?: number;
}

const SPLIT_VIEW_HALVES = ['firstRun', 'secondRun'] as const;
const TALLY_VIEWS: ReadonlySet<FocusView> = new Set(['votes', 'replicas', 'acknowledgments']);

/** Lists the parts in the order in which a slide draws them. */
export function picturePartsOf({ focus, comparison }: Pick<Slide, 'focus' | 'comparison'>): readonly PicturePart[] {
  if (comparison) {
    const titles = 'names' in comparison ? comparison.names : undefined;
    return SPLIT_VIEW_HALVES.map((name, half) => ({ name, label: titles?.[half] ?? LABELS[name], focus, half }));
  }
  const { argument, views, ...details } = focus;
  // If the timeline comes first, `servers` only chooses its rows.
  const { servers: _, ...withAllServers } = details;
  // Views that count votes, replicas or replies share their columns, so together they are one part.
  const groups = views.every((view) => TALLY_VIEWS.has(view)) ? [views] : views.map((view) => [view]);
  const partOf = (name: PicturePartName, partFocus: Focus) => ({ name, label: LABELS[name], focus: partFocus });
  return [
    ...(argument ? [partOf('argument', { views: [], argument })] : []),
    ...groups.map((group, i) =>
      partOf(group[0] ?? 'cluster', { ...(i > 0 && views[0] === 'timeline' ? withAllServers : details), views: group }),
    ),
  ];
}

const PICTURES_BY_PART: readonly (readonly [part: SlidePart, picture: PicturePartName])[] = [
  ['logs', 'logs'],
  ['election', 'votes'],
];

/** Returns the part that the open question or the headline mentions, and otherwise the first view. */
export function relevantPartOf(slide: Slide): PicturePartName {
  const names = picturePartsOf(slide).map(({ name }) => name);
  if (slide.relevantView && names.includes(slide.relevantView)) return slide.relevantView;
  // If the safety argument's diagram marks no row as the current one, the slide is about the diagram as a whole.
  if (slide.focus.argument?.every(({ status }) => status !== 'current')) return 'argument';
  const subject = slide.kind === 'question' && slide.question !== null ? slide.question.text : slide.headline;
  const { parts } = slideDetailsIn(subject);
  const match = PICTURES_BY_PART.find(([part, name]) => names.includes(name) && parts.includes(part));
  return match?.[1] ?? names.find((name) => name !== 'argument')!;
}
