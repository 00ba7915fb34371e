import { useState } from 'react';
import {
  extraParameterOf,
  findCommand,
  isDirectionCut,
  commandsForLink,
  describeDegradation,
  findDegradedDirection,
} from '../../../components/commands/available-commands.ts';
import { Button } from '../../../kit/controls/index.ts';
import { useStore } from '../../../store/index.ts';
import { FaultAmountForm, useCommand } from '../shared/CommandButtons.tsx';
import { FieldRow, FieldList, RejectionMessage, PanelSection, SelectionTitle } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import styles from './InspectTab.module.css';

const labels = {
  title: (a: number, b: number) => `Link between S${a} and S${b}`,
  way: (from: number, to: number) => `S${from} to S${to}`,
  open: 'working',
  cut: 'cut',
  ways: 'Status by direction',
  delay: (least: number, most: number) =>
    least === most ? `Messages take ${least} ms.` : `Messages take ${least} to ${most} ms.`,
} as const;

/** A link is two ways; each can be cut, flaky or slow by itself. */
export function InspectLink({ from, to }: { from: number; to: number }) {
  const network = useStore((state) => state.network);
  const { cuts } = network;
  const { latency, jitter } = network.dials;
  const { run, problem } = useCommand();
  const [a, b] = from < to ? [from, to] : [to, from];
  const ways = [
    [a, b],
    [b, a],
  ] as const;
  const acts = commandsForLink(network, a, b);
  const [open, setOpen] = useState('');
  const opened = acts.find(({ label }) => label === open);
  const stateOf = (one: number, other: number) => {
    const poor = findDegradedDirection(network, one, other);
    return isDirectionCut(cuts, one, other) ? labels.cut : poor ? describeDegradation(poor) : labels.open;
  };
  return (
    <>
      <SelectionTitle title={labels.title(a, b)} lead={labels.delay(latency / 1000, (latency + jitter) / 1000)} />
      <div className={styles.actions} role="group" aria-label={sidePanelText.actions}>
        {acts.map(({ command, args, label, help }) =>
          extraParameterOf(findCommand(command)!, args) ? (
            <Button
              key={label}
              title={help}
              aria-expanded={open === label}
              onClick={() => setOpen(open === label ? '' : label)}
            >
              {label}…
            </Button>
          ) : (
            <Button key={label} title={help} onClick={() => void run(command, args)}>
              {label}
            </Button>
          ),
        )}
      </div>
      {opened && (
        <div>
          <FaultAmountForm
            key={open}
            command={findCommand(opened.command)!}
            args={opened.args}
            onDone={() => setOpen('')}
          />
        </div>
      )}
      <RejectionMessage text={problem} />
      <PanelSection title={labels.ways}>
        <FieldList>
          {ways.map(([one, other]) => (
            <FieldRow key={one} name={labels.way(one, other)}>
              {stateOf(one, other)}
            </FieldRow>
          ))}
        </FieldList>
      </PanelSection>
    </>
  );
}
