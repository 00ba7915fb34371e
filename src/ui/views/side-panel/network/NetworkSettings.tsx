import { range } from 'd3';
import { useState } from 'react';
import { Button, ToggleGroup } from '../../../kit/controls/index.ts';
import { catalog, useStore, type State } from '../../../store/index.ts';
import { ClientSettings } from '../clients/ClientSettings.tsx';
import { useCommand } from '../shared/CommandButtons.tsx';
import { RejectionMessage, PanelSection } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import { SettingRow, settingEffectNotes } from '../shared/SettingRow.tsx';
import { LinkPicker, FaultyLinks } from './FaultyLinks.tsx';
import styles from './network.module.css';
import { RunFacts } from './RunFacts.tsx';

const labels = {
  settings: 'Delay, loss and timing',
  links: 'Links',
  partition: 'Partition',
  partitionNote: 'Choose a side for each server.',
  sideOf: (id: number) => `Side for S${id}`,
  applyPartition: 'Apply partition',
  needsTwoSides: 'A partition needs at least two sides. Move a server to another side.',
} as const;
const selectSeed = (state: State) => state.run?.seed ?? 0;

/** Settings > Network: the seed, delay, loss and timing, link faults, partitions and the client settings. */
export function NetworkSettings() {
  const settings = useStore((state) => state.network.settings);
  const serverCount = useStore((state) => state.serverCount);
  const seed = useStore(selectSeed);
  const notes = settingEffectNotes(settings);
  return (
    <div className={styles.panel}>
      <RunFacts />
      <PanelSection title={labels.settings}>
        {catalog.settings
          // Settings with a scope are client settings.
          .filter(({ scope }) => !scope)
          .map((setting) => (
            <SettingRow
              key={setting.id}
              setting={setting}
              value={settings[setting.id]}
              effectNote={notes[setting.id] ?? ''}
            />
          ))}
      </PanelSection>
      <PanelSection title={labels.links}>
        <FaultyLinks />
        {serverCount > 1 && <LinkPicker key={serverCount} size={serverCount} />}
      </PanelSection>
      {serverCount > 1 && (
        <PanelSection title={labels.partition} note={labels.partitionNote}>
          <PartitionForm key={`${seed}-${serverCount}`} serverCount={serverCount} />
        </PanelSection>
      )}
      <ClientSettings />
    </div>
  );
}

/** The names of the partition sides. With more than nine servers, some have to share a side. */
const SIDE_LETTERS = [...'ABCDEFGHI'];

/** A form that assigns each server to a side, and replaces the current partition with those sides. */
function PartitionForm({ serverCount }: { serverCount: number }) {
  const sides = useStore((state) => state.network.sides);
  const [chosenLetters, setChosenLetters] = useState<readonly string[]>(() =>
    serverIds(serverCount).map((id) => letterOf(sides, id)),
  );
  const [formError, setFormError] = useState('');
  const { runCommand, rejection } = useCommand();
  const choices = SIDE_LETTERS.slice(0, serverCount).map((value) => ({ value, label: value }));

  const applyPartition = () => {
    const groups = SIDE_LETTERS.map((letter) =>
      serverIds(serverCount).filter((id) => chosenLetters[id - 1] === letter),
    ).filter((side) => side.length > 0);
    setFormError(groups.length < 2 ? labels.needsTwoSides : '');
    if (groups.length > 1) void runCommand('partition', { sides: groups });
  };
  return (
    <div className={styles.partition}>
      <ul data-many={choices.length > 4 || undefined}>
        {serverIds(serverCount).map((id) => (
          <li key={id}>
            <span aria-hidden="true">{sidePanelText.server(id)}</span>
            <ToggleGroup
              label={labels.sideOf(id)}
              choices={choices}
              value={chosenLetters[id - 1]!}
              onChange={(letter) => setChosenLetters(chosenLetters.with(id - 1, letter))}
            />
          </li>
        ))}
      </ul>
      <Button onClick={applyPartition}>{labels.applyPartition}</Button>
      <RejectionMessage text={formError || rejection} />
    </div>
  );
}

const serverIds = (serverCount: number) => range(1, serverCount + 1);

function letterOf(sides: State['network']['sides'], id: number): string {
  const side = sides.findIndex((ids) => ids.includes(id));
  return SIDE_LETTERS[Math.max(0, side)] ?? SIDE_LETTERS.at(-1)!;
}
