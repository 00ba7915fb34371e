import { useState, type ReactNode } from 'react';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import {
  formatClock,
  inFlightText,
  plainText,
  sentenceOf,
  causalChainText,
  type SentenceMark,
} from '../../../../narration/index.ts';
import type { EventId, Micros } from '../../../../sim/state/types.ts';
import type { EventRow } from '../../../../history/describe/types.ts';
import { actions, type Explanation, type CausalLink } from '../../../store/index.ts';
import { LineButton, MomentButton, PanelSection } from '../shared/parts.tsx';
import styles from './WhyTab.module.css';

const labels = {
  chain: 'Causes',
  more: (count: number) => `Show ${count} more`,
  leadsTo: 'Effects',
} as const;

/** So many steps are shown at once: where it began, and the last ones. */
const SHOWN = 5;

interface ChainProps {
  readonly causes: readonly CausalLink[];
  /** Above it, where the panel's title does not say what it tells; '' elsewhere. */
  readonly title?: string;
  /** The event of the chain at which the reader stands, -1 for none. */
  readonly at: EventId;
  readonly onJump: (event: EventId) => void;
}

/** A story in order: what began it, how each step led to the next, the event itself. */
export function CausalChain({ causes, title = '', at, onJump }: ChainProps) {
  const [open, setOpen] = useState(false);
  // The middle of a client's story holds its point: the cut, the slow clock, the lost answer.
  const hidden = open || causes.some(({ by }) => by === 'client') ? 0 : Math.max(0, causes.length - SHOWN);
  const last = causes.length - 1;
  const story = causalChainText(causes);
  const list = (
    <ol aria-label={title || labels.chain}>
      {causes.map((link, i) => {
        if (i > 0 && i <= hidden)
          return i === 1 ? (
            <li key="more" className={styles.more}>
              <LineButton onClick={() => setOpen(true)}>{labels.more(hidden)}</LineButton>
            </li>
          ) : null;
        const { text, mark } = story[i]!;
        return (
          <Step
            key={link.row.id}
            clock={formatClock(link.row.at)}
            mark={mark}
            here={link.row.id === at}
            itself={i === last}
            name={plainText(text)}
            onJump={() => onJump(link.row.id)}
          >
            <NarrationText parts={text} bullets />
          </Step>
        );
      })}
    </ol>
  );
  return title ? <PanelSection title={title}>{list}</PanelSection> : list;
}

/** So many steps does a story have in few words. */
const FEW = 4;

/** The last steps of a story in few words; the whole of it is in Why?. */
export function ShortCausalChain({ causes, onJump }: Pick<ChainProps, 'causes' | 'onJump'>) {
  const last = causes.at(-1);
  return (
    <ol aria-label={labels.chain}>
      {causes.slice(-FEW).map((link) => (
        <EventStep key={link.row.id} row={link.row} itself={link === last} onJump={onJump} />
      ))}
    </ol>
  );
}

interface LeadsProps {
  readonly explanation: Explanation;
  readonly now: Micros;
  readonly at: EventId;
  readonly onJump: (event: EventId) => void;
}

/** What the event led to so far, and what it sent that is still on its way. */
export function Consequences({ explanation: { effects, inFlight }, now, at, onJump }: LeadsProps) {
  // Of a moment gone back to it is known what came of what was on its way: that is told once.
  const open = inFlight.filter(({ message }) => effects.every((row) => row.message !== message));
  if (effects.length + open.length === 0) return null;
  return (
    <PanelSection title={labels.leadsTo}>
      <ol aria-label={labels.leadsTo}>
        {effects.map((row) => (
          <EventStep key={row.id} row={row} here={row.id === at} onJump={onJump} />
        ))}
        {open.map((message) => (
          <Step
            key={`m${message.message}`}
            clock={Number.isFinite(message.deliverAt) ? formatClock(message.deliverAt) : '…'}
            mark="hollow"
            name={plainText(inFlightText(message, now))}
            onJump={() => actions.select({ kind: 'message', message: message.message })}
          >
            <NarrationText parts={inFlightText(message, now)} bullets />
          </Step>
        ))}
      </ol>
    </PanelSection>
  );
}

interface EventStepProps extends Pick<StepProps, 'here' | 'itself'> {
  readonly row: EventRow;
  readonly onJump: (event: EventId) => void;
}

/** An event told by its headline alone. */
function EventStep({ row, onJump, ...where }: EventStepProps) {
  const { headline, mark } = sentenceOf(row);
  return (
    <Step clock={formatClock(row.at)} mark={mark} name={plainText(headline)} onJump={() => onJump(row.id)} {...where}>
      <NarrationText parts={headline} bullets />
    </Step>
  );
}

interface StepProps {
  readonly clock: string;
  readonly mark: SentenceMark;
  /** The reader stands here. */
  readonly here?: boolean;
  /** It is what the story tells of. */
  readonly itself?: boolean;
  readonly name: string;
  readonly onJump: () => void;
  readonly children: ReactNode;
}

/** One event of a story; a click goes there. */
function Step({ clock, mark, here = false, itself = false, name, onJump, children }: StepProps) {
  return (
    <li className={styles.step} data-itself={itself || undefined}>
      <MomentButton
        clock={clock}
        mark={drawnAs(mark, itself)}
        aria-current={here ? 'step' : undefined}
        aria-label={`${clock} s: ${name}`}
        onClick={onJump}
      >
        {children}
      </MomentButton>
    </li>
  );
}

/** In a story whatever a person or the network did stands out, red where it broke something; causes are hollow. */
function drawnAs(mark: SentenceMark, itself: boolean): SentenceMark {
  if (mark === 'fault' || mark === 'act') return mark;
  return itself ? 'solid' : 'hollow';
}
