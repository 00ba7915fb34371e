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
  workload: 'Automatic workload',
  scope: 'Apply settings to',
  all: 'All clients',
  only: (id: number) => `Only C${id}`,
  guarantees: 'Client guarantees',
} as const;

const PER_CLIENT_SETTINGS = catalog.settings.filter(({ scope: settingScope }) => settingScope === 'eachClient');
const [CLIENT_COUNT_SETTING, ...SHARED_SETTINGS] = catalog.settings.filter(
  ({ scope: settingScope }) => settingScope === 'clients',
);
const OPTIONS = catalog.options.filter(({ group }) => group === 'clients');

/** The client settings and options. Some settings can be overridden for the given client. */
export function ClientSettings({ client }: { readonly client: number }) {
  const network = useStore((state) => state.network);
  const disabledRules = useStore((state) => state.disabledRules);
  const [scope, setScope] = useState<'all' | 'only'>('all');
  const hasSeveralClients = network.clients.length > 1;
  // 0 stands for all clients.
  const targetClient = hasSeveralClients && scope === 'only' ? client : 0;
  // A client's own values override the shared ones.
  const values = { ...network.settings, ...network.clients[targetClient - 1]?.settings };
  const notes = settingNotes(network);
  const renderRow = (setting: SettingDefinition) => (
    <SettingRow
      key={setting.id}
      setting={setting}
      client={setting.scope === 'eachClient' ? targetClient : 0}
      value={values[setting.id]}
      effectNote={notes[setting.id] ?? ''}
    />
  );
  const choices = [
    { value: 'all', label: labels.all },
    { value: 'only', label: labels.only(client) },
  ] as const;
  return (
    <>
      <PanelSection title={labels.workload}>
        {renderRow(CLIENT_COUNT_SETTING!)}
        {hasSeveralClients && (
          <ToggleGroup
            className={styles.below}
            label={labels.scope}
            choices={choices}
            value={scope}
            onChange={setScope}
          />
        )}
        {PER_CLIENT_SETTINGS.map(renderRow)}
      </PanelSection>
      <PanelSection title={labels.guarantees}>
        <OptionSwitches options={OPTIONS} />
        <p role="status" className={styles.warning}>
          {leaseWarning(network, disabledRules)}
        </p>
        {SHARED_SETTINGS.map(renderRow)}
      </PanelSection>
    </>
  );
}
