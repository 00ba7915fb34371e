import { useState } from 'react';
import { ToggleGroup } from '../../../kit/controls/index.ts';
import type { SettingDefinition } from '../../../../sim/index.ts';
import { catalog, useStore } from '../../../store/index.ts';
import { SettingRow } from '../shared/SettingRow.tsx';
import { PanelSection } from '../shared/parts.tsx';
import { OptionSwitches } from '../shared/OptionSwitches.tsx';
import styles from './clients.module.css';
import { settingNotes, leaseWarning } from './warnings.ts';

const labels = {
  work: 'Automatic workload',
  whose: 'Apply settings to',
  all: 'All clients',
  only: (id: number) => `Only C${id}`,
  promises: 'Client guarantees',
} as const;

const PER_CLIENT_SETTINGS = catalog.settings.filter(({ of }) => of === 'eachClient');
const [NUMBER, ...OF_ALL] = catalog.settings.filter(({ of }) => of === 'clients');
const OPTIONS = catalog.options.filter(({ group }) => group === 'clients');

/** The dials and options of clients: those of all, or one client's own. */
export function ClientSettings({ client }: { readonly client: number }) {
  const network = useStore((state) => state.network);
  const unsafe = useStore((state) => state.unsafe);
  const [whose, setWhose] = useState<'all' | 'only'>('all');
  const areSeveral = network.clients.length > 1;
  const only = areSeveral && whose === 'only' ? client : 0;
  const dials = { ...network.dials, ...network.clients[only - 1]?.dials };
  const notes = settingNotes(network);
  const row = (dial: SettingDefinition) => (
    <SettingRow
      key={dial.id}
      dial={dial}
      client={dial.of === 'eachClient' ? only : 0}
      value={dials[dial.id]}
      verdict={notes[dial.id] ?? ''}
    />
  );
  const choices = [
    { value: 'all', label: labels.all },
    { value: 'only', label: labels.only(client) },
  ] as const;
  return (
    <>
      <PanelSection title={labels.work}>
        {row(NUMBER!)}
        {areSeveral && (
          <ToggleGroup
            className={styles.below}
            label={labels.whose}
            choices={choices}
            value={whose}
            onChange={setWhose}
          />
        )}
        {PER_CLIENT_SETTINGS.map(row)}
      </PanelSection>
      <PanelSection title={labels.promises}>
        <OptionSwitches options={OPTIONS} />
        <p role="status" className={styles.warning}>
          {leaseWarning(network, unsafe)}
        </p>
        {OF_ALL.map(row)}
      </PanelSection>
    </>
  );
}
