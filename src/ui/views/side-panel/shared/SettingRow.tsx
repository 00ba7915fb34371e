import { memo, useEffect, useRef, useState } from 'react';
import type { SettingId, Settings } from '../../../../sim/settings/settings.ts';
import { NumberField, Slider } from '../../../kit/controls/index.ts';
import { valueAfterSliderMove, sliderPositionOf, SLIDER_STEPS } from '../../../geometry/slider-scale.ts';
import { formatPerMille, formatSpan } from '../../../../narration/index.ts';
import type { SettingDefinition } from '../../../../sim/index.ts';
import { actions, useStore } from '../../../store/index.ts';
import { RejectionMessage, PanelNote } from './parts.tsx';
import styles from './SettingRow.module.css';

const labels = {
  figure: (dial: string) => `${dial}, exact value`,
  outOfRange: (dial: string, min: number, max: number, unit: string) =>
    `${dial} must be between ${[min, max].map((end) => `${end} ${unit}`.trim()).join(' and ')}.`,
  notWhole: (dial: string, min: number, max: number) => `${dial} must be a whole number from ${min} to ${max}.`,
  verdict: {
    stable: (trip: string, timeout: string) =>
      `A round trip takes at most ${trip} and the minimum election timeout is ${timeout}, so candidates have enough time to collect votes.`,
    tight: (trip: string, timeout: string) =>
      `A round trip can take ${trip} and the minimum election timeout is only ${timeout}, so elections may need several attempts.`,
    hopeless: (trip: string, timeout: string) =>
      `A round trip takes at least ${trip} and the maximum election timeout is ${timeout}, so candidates time out before any vote arrives.`,
    heartbeats: (interval: string, timeout: string) =>
      `Heartbeats can arrive ${interval} apart and the minimum election timeout is ${timeout}, so even a healthy leader can be deposed.`,
    noSpread: 'All election timeouts are equal, so followers may time out together and split the vote repeatedly.',
    loss: (share: string) => `About ${share} of all messages are lost.`,
    allLost: 'Every message is lost, so no server can receive another server’s vote.',
  },
} as const;

interface Props {
  readonly dial: SettingDefinition;
  /** In stored units. */
  readonly value: number;
  /** What the dials as they stand mean for the run; '' for nothing to say here. */
  readonly verdict: string;
  /** The one client for which it is turned; 0 for all. */
  readonly client?: number;
}

/** A dial as a slider and as a field. Turning it is one command, made when the hand lets go. */
export const SettingRow = memo(function DialRow({ dial, value, verdict, client = 0 }: Props) {
  const [dragged, setDragged] = useState<number | null>(null);
  const [problem, setProblem] = useState('');
  const shown = (dragged ?? value) / perShown(dial);
  const row = useRef<HTMLDivElement>(null);
  const isAsked = useStore((state) => state.requestedSetting === dial.id);
  useEffect(() => {
    if (!isAsked) return;
    actions.clearRequestedSetting();
    row.current?.scrollIntoView({ block: 'center' });
    row.current?.querySelector<HTMLElement>('input:not([type=range])')?.focus();
  }, [isAsked]);

  const set = async (next: number): Promise<string> => {
    if (next === value) return '';
    return client === 0 || dial.of !== 'eachClient'
      ? actions.changeSetting(dial.id, next)
      : actions.command('setClientDial', { client, dial: dial.id, value: next });
  };
  const letGo = async () => {
    if (dragged === null) return;
    setProblem(await set(dragged));
    setDragged(null);
  };
  const typed = (figure: number): string | Promise<string> => {
    setProblem('');
    const next = Math.round(figure * perShown(dial));
    if (perShown(dial) === 1 && !Number.isInteger(figure)) return labels.notWhole(dial.label, dial.min, dial.max);
    const isInside = next >= dial.min && next <= dial.max;
    return isInside
      ? set(next)
      : labels.outOfRange(dial.label, dial.min / perShown(dial), dial.max / perShown(dial), unitOf(dial));
  };
  return (
    <div
      ref={row}
      className={styles.setting}
      onPointerUp={() => void letGo()}
      onKeyUp={() => void letGo()}
      onBlur={() => void letGo()}
    >
      <Slider
        label={dial.label}
        value={sliderPositionOf(dial, dragged ?? value)}
        min={0}
        max={SLIDER_STEPS}
        step={1}
        text={`${shown} ${unitOf(dial)}`}
        onChange={(position) => setDragged(valueAfterSliderMove(dial, dragged ?? value, position))}
        beside={
          <NumberField label={labels.figure(dial.label)} quiet value={shown} unit={unitOf(dial)} onCommit={typed} />
        }
      />
      <PanelNote size="small">{dial.description}</PanelNote>
      {verdict && <p className={styles.verdict}>{verdict}</p>}
      <RejectionMessage text={problem} />
    </div>
  );
});

/** What stands behind a figure, and how many stored units it has: a percent is 10 parts per thousand. */
const UNITS = {
  ms: { shown: 'ms', size: 1000 },
  perMille: { shown: '%', size: 10 },
  perSecond: { shown: 'per second', size: 1 },
  count: { shown: '', size: 1 },
  entries: { shown: 'entries', size: 1 },
} as const satisfies Record<SettingDefinition['unit'], object>;
const perShown = ({ unit }: SettingDefinition): number => UNITS[unit].size;
const unitOf = ({ unit }: SettingDefinition): string => UNITS[unit].shown;

/** There is time enough for an election when this many round trips fit into the shortest timeout. */
const ROOM = 5;

/** What the dials mean for the run (EL-7: broadcastTime << electionTimeout), as one sentence beside the dial. */
export function settingVerdicts(dials: Settings): Readonly<Partial<Record<SettingId, string>>> {
  const said: Partial<Record<SettingId, string>> = { jitter: roundTrip(dials) };
  const { verdict } = labels;
  const { loss, electionTimeoutMin, electionTimeoutMax, heartbeatInterval, jitter, timerJitter } = dials;
  if (loss > 0) said.loss = loss === 1000 ? verdict.allLost : verdict.loss(formatPerMille(loss));
  if (electionTimeoutMin === electionTimeoutMax && timerJitter === 0) said.electionTimeoutMax = verdict.noSpread;
  // The latency is the same for all of them, so it does not move them apart.
  const silence = heartbeatInterval + timerJitter + jitter;
  if (silence >= electionTimeoutMin)
    said.heartbeatInterval = verdict.heartbeats(formatSpan(silence), formatSpan(electionTimeoutMin));
  return said;
}

/** Candidate and voter each write to disk before they speak. */
function roundTrip(dials: Settings): string {
  const { latency, jitter, diskLatency, electionTimeoutMin, electionTimeoutMax, timerJitter } = dials;
  const { verdict } = labels;
  const best = 2 * (latency + diskLatency);
  const longest = electionTimeoutMax + timerJitter;
  if (best >= longest) return verdict.hopeless(formatSpan(best), formatSpan(longest));
  const worst = best + 2 * jitter;
  const trip = formatSpan(worst);
  const timeout = formatSpan(electionTimeoutMin);
  return worst * ROOM <= electionTimeoutMin ? verdict.stable(trip, timeout) : verdict.tight(trip, timeout);
}
