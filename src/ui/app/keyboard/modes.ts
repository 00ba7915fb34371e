/** Keys that need more keys: what they wait for, and what the next key makes of it. Pure. */
import type { ServerId } from '../../../raft/core/types.ts';
import type { TypedCommand } from '../../../sim/index.ts';
import type { MessageId } from '../../../sim/state/types.ts';
import type { NetworkState } from '../../store/index.ts';
import { isDirectionCut } from '../../components/commands/available-commands.ts';
import type { KeyChord } from './chord.ts';
import { appText } from '../text.ts';

export type KeyboardMode =
  | { readonly kind: 'none' }
  /** A sentence that the next key takes away. */
  | { readonly kind: 'said'; readonly text: string }
  | { readonly kind: 'cut'; readonly oneWay: boolean; readonly from: ServerId }
  | { readonly kind: 'partition'; readonly side: readonly ServerId[] }
  /** Who leads, and hands over to the next number. */
  | { readonly kind: 'transfer'; readonly server: ServerId }
  | { readonly kind: 'delay'; readonly message: MessageId; readonly digits: string };

/** What the mode line says; '' = no line. */
export function modeLineText(mode: KeyboardMode): string {
  switch (mode.kind) {
    case 'none':
      return '';
    case 'said':
      return mode.text;
    case 'cut':
      return appText.modes.cut(mode.oneWay, mode.from);
    case 'partition':
      return appText.modes.partition(mode.side);
    case 'transfer':
      return appText.modes.transfer(mode.server);
    case 'delay':
      return appText.modes.delay(mode.message, mode.digits);
  }
}

interface KeyResult {
  readonly mode: KeyboardMode;
  readonly act?: TypedCommand;
}

/** The next mode and what is to be done; null when the key means nothing to the mode and keeps its own meaning. */
export function pressInMode(
  mode: KeyboardMode,
  chord: KeyChord,
  cluster: { readonly size: number; readonly network: NetworkState },
): KeyResult | null {
  if (mode.kind === 'none' || mode.kind === 'said') return null;
  if (chord === 'Esc') return { mode: { kind: 'none' } };
  const digit = /^\d$/.test(chord) ? Number(chord) : -1;
  if (mode.kind === 'delay') return pressInDelay(mode, chord, digit);
  if (digit > cluster.size || digit === 0) return { mode };
  if (mode.kind === 'cut') return digit < 0 ? null : pressInCut(mode, digit, cluster.network);
  if (mode.kind === 'transfer') return digit < 0 ? null : pressInTransfer(mode, digit);
  if (chord === 'Enter') return finishPartition(mode.side, cluster.size);
  if (digit < 0) return null;
  const side = mode.side.includes(digit) ? mode.side.filter((id) => id !== digit) : [...mode.side, digit].sort();
  return { mode: { ...mode, side } };
}

/** The second number cuts the link; a link that is cut both ways already heals. */
function pressInCut(mode: Extract<KeyboardMode, { kind: 'cut' }>, server: ServerId, { cuts }: NetworkState): KeyResult {
  const { from, oneWay } = mode;
  if (from === 0) return { mode: { ...mode, from: server } };
  if (server === from) return { mode: { ...mode, from: 0 } };
  const both = { a: from, b: server };
  const act: TypedCommand = oneWay
    ? { name: 'cutOneWay', args: { from, to: server } }
    : {
        name: isDirectionCut(cuts, from, server) && isDirectionCut(cuts, server, from) ? 'healLink' : 'cut',
        args: both,
      };
  return { mode: { kind: 'none' } as const, act };
}

/** Its own number changes nothing. */
function pressInTransfer(mode: Extract<KeyboardMode, { kind: 'transfer' }>, to: ServerId): KeyResult {
  const { server } = mode;
  if (to === server) return { mode };
  return { mode: { kind: 'none' } as const, act: { name: 'transfer', args: { server, to } } };
}

function finishPartition(side: readonly ServerId[], size: number): KeyResult {
  const rest = Array.from({ length: size }, (_, i) => i + 1).filter((id) => !side.includes(id));
  if (side.length === 0 || rest.length === 0)
    return { mode: { kind: 'said', text: appText.modes.needsTwoSides } as const };
  return { mode: { kind: 'none' } as const, act: { name: 'partition', args: { sides: [side, rest] } } };
}

function pressInDelay(
  mode: Extract<KeyboardMode, { kind: 'delay' }>,
  chord: KeyChord,
  digit: number,
): KeyResult | null {
  const { message, digits } = mode;
  if (digit >= 0 && digits.length < 6) return { mode: { ...mode, digits: digits + String(digit) } };
  if (chord === 'Backspace') return { mode: { ...mode, digits: digits.slice(0, -1) } };
  if (chord !== 'Enter') return null;
  if (digits === '') return { mode: { kind: 'none' } as const };
  return {
    mode: { kind: 'none' } as const,
    act: { name: 'delay', args: { message, by: Number(digits) * 1000 } },
  };
}
