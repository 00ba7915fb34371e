/** Every word of what is given to others. */
import { formatCount } from '../../../narration/core/numbers.ts';
import type { LinkStart, ShareLink } from '../../store/index.ts';
import type { ExportSubject } from '../../components/image-export/regions.ts';
import { manualCopyHint } from '../../hooks/use-copy.ts';

const counted = (n: number, one: string, many: string) => `${formatCount(n)} ${n === 1 ? one : many}`;
const hostOf = (link: string): string => new URL(link).hostname.replace(/^\[|\]$/g, '');

export const shareText = {
  title: 'Share this moment',
  close: 'Close',

  opensAt: 'Opens at',
  places: {
    step: () => 'This step of the lesson',
    question: () => 'The question, no answer',
    moment: (clock: string) => `This moment, ${clock} s`,
    start: () => 'The start',
    blank: () => 'Blank cluster',
  } satisfies Record<LinkStart, (clock: string) => string>,

  link: 'Link',
  copyLink: 'Copy link',
  copied: 'Copied',
  press: manualCopyHint,
  send: 'Send…',
  making: 'Making the link…',
  noLink: 'There is no run yet.',
  /** What is in the link, and that nobody else has it. */
  inLink: ({ link, hash, servers, commands, branches, tooLong }: ShareLink, opensAt: LinkStart) => {
    const length = counted(link.length, 'character', 'characters');
    if (tooLong) return `With ${length} the link is too long for some chat programs. Send the scenario file.`;
    if (opensAt === 'question')
      return `Students choose an answer, which stays with them. The link holds neither what happens later nor which answer is right: ${length}.`;
    if (opensAt === 'step') return `The link names a step of a lesson: ${length}. No account, nothing uploaded.`;
    const named = !hash.startsWith('#1');
    const what = [
      counted(servers, 'server', 'servers'),
      ...(named ? [] : [counted(commands, 'action', 'actions')]),
      ...(branches > 0 ? [counted(branches, 'more branch', 'more branches')] : []),
      length,
    ].join(', ');
    const whole =
      opensAt === 'blank'
        ? 'A fresh cluster'
        : named
          ? 'The link names a scenario of the library'
          : 'The whole run is in the link';
    return `${whole}: ${what}. No account, nothing uploaded.`;
  },

  address: 'Address for others',
  setAddress: 'Set an address',
  change: 'Change',
  keep: 'Keep',
  addressNote: 'Remembered on this device. Used in the link, the code and the embed.',
  addressHow: 'Where others find this page. Leave it empty for where it is now.',
  local: (link: string) =>
    `Other people’s phones cannot open ${hostOf(link)}. Start with npm start -- --host, or set an address that they can reach.`,
  file: 'This page is a file on your disk, so nobody else can open the link. Send the scenario file, or set an address.',

  embed: 'Embed',
  embedName: 'Embed code',
  markdownName: 'Markdown link',
  copyEmbed: 'Copy embed code',
  copyMarkdown: 'Copy Markdown link',

  code: 'QR code of the link',
  project: 'Project this for the room',
  dense: 'This code is too dense for a room. A link from the start, or of fewer actions, is shorter.',
  noCode: 'The link is too long for a QR code. Give others the scenario file.',
  codeTitle: 'Scan to open',
  codeOpens: {
    step: () => 'Opens this step of the lesson: each answers for themselves.',
    question: () => 'Opens this question: each answers for themselves.',
    moment: (clock: string) => `Opens this run at ${clock} s, paused.`,
    start: () => 'Opens this run at its start.',
    blank: () => 'Opens a fresh cluster.',
  } satisfies Record<LinkStart, (clock: string) => string>,

  export: 'Export',
  picture: 'Picture of',
  motifs: {
    stage: 'Stage',
    spaceTime: 'Space-time',
    timeline: 'Timeline',
    logs: 'Logs',
    all: 'All',
  } satisfies Record<ExportSubject, string>,
  png: 'PNG',
  svg: 'SVG',
  scenario: 'Scenario file',
  table: 'Table (CSV)',
  history: 'Client history (JSONL)',
  trace: 'Trace (NDJSON)',
  handout: 'Print a handout',
  saved: (name: string) => `Saved ${name}.`,
  notSaved: (name: string, why: string) => `${name} could not be made. ${why}`,
  nothing: 'The run is no longer there.',
  pictureTime: (title: string, clock: string) => `${title === '' ? '' : `${title} · `}${clock} s of simulated time`,

  toShare: 'Other ways to share',

  digest: (hash: string) => `State hash ${hash}: whoever opens this link sees the same.`,
} as const;
