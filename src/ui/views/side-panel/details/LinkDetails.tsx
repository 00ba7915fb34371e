import { useState } from 'react';
import {
  findMissingParameter,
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
import styles from './DetailsTab.module.css';

const labels = {
  title: (a: number, b: number) => `Link between S${a} and S${b}`,
  direction: (from: number, to: number) => `S${from} to S${to}`,
  open: 'working',
  cut: 'cut',
  directions: 'Status by direction',
  delay: (min: number, max: number) =>
    min === max ? `Messages take ${min} ms.` : `Messages take ${min} to ${max} ms.`,
} as const;

/** Inspects the link between two servers. Each direction can be cut, flaky or slow independently. */
export function LinkDetails({ from, to }: { from: number; to: number }) {
  const network = useStore((state) => state.network);
  const { cuts } = network;
  // Times are in microseconds.
  const { latency, jitter } = network.settings;
  const { runCommand, rejection } = useCommand();
  const [a, b] = from < to ? [from, to] : [to, from];
  const directions = [
    [a, b],
    [b, a],
  ] as const;
  const commands = commandsForLink(network, a, b);
  // The label of the command whose form is open, or ''. A command has a form if it needs another argument.
  const [openLabel, setOpenLabel] = useState('');
  const openCommand = commands.find(({ label }) => label === openLabel);
  const stateOf = (source: number, target: number) => {
    const degradation = findDegradedDirection(network, source, target);
    return isDirectionCut(cuts, source, target)
      ? labels.cut
      : degradation
        ? describeDegradation(degradation)
        : labels.open;
  };
  return (
    <>
      <SelectionTitle title={labels.title(a, b)} subtitle={labels.delay(latency / 1000, (latency + jitter) / 1000)} />
      <div className={styles.actions} role="group" aria-label={sidePanelText.actions}>
        {commands.map(({ command, args, label, help }) =>
          findMissingParameter(findCommand(command)!, args) ? (
            <Button
              key={label}
              title={help}
              aria-expanded={openLabel === label}
              onClick={() => setOpenLabel(openLabel === label ? '' : label)}
            >
              {label}…
            </Button>
          ) : (
            <Button key={label} title={help} onClick={() => void runCommand(command, args)}>
              {label}
            </Button>
          ),
        )}
      </div>
      {openCommand && (
        <div>
          <FaultAmountForm
            key={openLabel}
            command={findCommand(openCommand.command)!}
            args={openCommand.args}
            onDone={() => setOpenLabel('')}
          />
        </div>
      )}
      <RejectionMessage text={rejection} />
      <PanelSection title={labels.directions}>
        <FieldList>
          {directions.map(([source, target]) => (
            <FieldRow key={source} name={labels.direction(source, target)}>
              {stateOf(source, target)}
            </FieldRow>
          ))}
        </FieldList>
      </PanelSection>
    </>
  );
}
