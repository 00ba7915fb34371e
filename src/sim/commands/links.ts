/** Commands that cut, degrade and heal the links between servers. */
import type { ServerId } from '../../raft/core/types.ts';
import { serverNames } from '../util/english.ts';
import { defineCommand } from './define.ts';

const BOTH_WAYS = [
  { name: 'a', type: 'server', label: 'One end' },
  { name: 'b', type: 'server', label: 'Other end' },
] as const;

const ONE_WAY = [
  { name: 'from', type: 'server', label: 'From' },
  { name: 'to', type: 'server', label: 'To' },
] as const;

export const LINK_COMMANDS = [
  defineCommand({
    id: 'cut',
    label: 'Cut both ways',
    subject: 'link',
    key: 'K',
    fault: true,
    params: BOTH_WAYS,
    help: 'Nothing passes between the two, either way; what is on its way between them is lost.',
    sentence: ({ a, b }) => `You cut the link between S${a} and S${b}.`,
    summary: ({ a, b }) => `S${a} and S${b} cut`,
    shortSummary: ({ a, b }) => `S${a}–S${b} cut`,
    consequence: 'Nothing passes between them, either way.',
    glyph: 'cut',
    isOffered: ({ link }) => !(link?.there && link.back),
  }),
  defineCommand({
    id: 'cutOneWay',
    label: 'Cut one way',
    subject: 'link',
    key: 'Shift+K',
    fault: true,
    params: ONE_WAY,
    help: 'The first no longer reaches the second; the way back still works.',
    sentence: ({ from, to }) => `You cut the link from S${from} to S${to}.`,
    summary: ({ from, to }) => `S${from} to S${to} cut`,
    consequence: 'The other direction stays as it was.',
    glyph: 'cut',
    isOffered: ({ link }) => !link?.there,
  }),
  defineCommand({
    id: 'flakyLink',
    label: 'Make it flaky one way',
    subject: 'link',
    key: '',
    fault: true,
    params: [...ONE_WAY, { name: 'loss', type: 'integer', label: 'Loss in per cent', min: 1, max: 100, default: 50 }],
    help: 'Some messages from the first to the second are lost. The way back stays as it is.',
    sentence: ({ from, to, loss }) => `You let the link from S${from} to S${to} lose ${loss} % of its messages.`,
    summary: ({ from, to }) => `S${from} to S${to} flaky`,
    consequence: 'It holds for what is sent from now on.',
    isOffered: ({ link }) => !link?.there,
  }),
  defineCommand({
    id: 'slowLink',
    label: 'Make it slow one way',
    subject: 'link',
    key: '',
    fault: true,
    params: [
      ...ONE_WAY,
      { name: 'by', type: 'duration', label: 'Delay', min: 1000, max: 10_000_000, default: 100_000 },
    ],
    help: 'Messages from the first to the second take this much longer. The way back stays as it is.',
    sentence: ({ from, to, by }) => `You slow the link from S${from} to S${to} by ${by / 1000} ms.`,
    summary: ({ from, to }) => `S${from} to S${to} slow`,
    consequence: 'It holds for what is sent from now on.',
    isOffered: ({ link }) => !link?.there,
  }),
  defineCommand({
    id: 'healLink',
    label: 'Heal link',
    subject: 'link',
    key: '',
    params: BOTH_WAYS,
    help: 'Messages pass again, both ways.',
    sentence: ({ a, b }) => `You heal the link between S${a} and S${b}.`,
    summary: ({ a, b }) => `S${a} and S${b} healed`,
    shortSummary: ({ a, b }) => `S${a}–S${b} healed`,
    consequence: 'Messages pass again, both ways.',
    glyph: 'heal',
    isOffered: ({ link }) => link?.there === true || link?.back === true || link?.poor === true,
  }),
  defineCommand({
    id: 'healOneWay',
    label: 'Heal one way',
    subject: 'link',
    key: '',
    params: ONE_WAY,
    help: 'The first reaches the second again; the way back stays as it is.',
    sentence: ({ from, to }) => `You heal the link from S${from} to S${to}.`,
    summary: ({ from, to }) => `S${from} to S${to} healed`,
    consequence: 'The other direction stays as it was.',
    glyph: 'heal',
    /** Offered only when it differs from `healLink`. */
    isOffered: ({ link }) => link?.there === true && link.back,
  }),
  defineCommand({
    id: 'partition',
    label: 'Partition',
    subject: 'network',
    key: 'L',
    fault: true,
    params: [{ name: 'sides', type: 'sides', label: 'Sides' }],
    help: 'Servers reach those on their own side alone. Whoever you leave out is on one more side.',
    sentence: ({ sides }) =>
      sides.length > 2
        ? `You cut the network into ${sides.length} sides.`
        : `You cut off ${serverNames(smallerSide(sides))}.`,
    summary: () => 'Network cut',
    shortSummary: ({ sides }) =>
      sides.length <= 2 && smallerSide(sides).length === 1 ? `S${smallerSide(sides)[0]!} cut off` : 'Partition',
    consequence: 'Servers reach only those on their own side.',
    glyph: 'partition',
  }),
  defineCommand({
    id: 'healAll',
    label: 'Heal everything',
    subject: 'network',
    key: 'H',
    params: [],
    help: 'Every link works again, both ways. What was lost stays lost.',
    sentence: () => 'You heal every link.',
    summary: () => 'Network healed',
    shortSummary: () => 'Healed',
    consequence: 'What was lost stays lost.',
    glyph: 'heal',
  }),
] as const;

/** The smaller of two sides, or the only side that is listed. */
const smallerSide = (sides: readonly (readonly ServerId[])[]): readonly ServerId[] =>
  sides.length === 2 && sides[1]!.length < sides[0]!.length ? sides[1]! : sides[0]!;
