import { range } from 'd3';
import { clientStatusLine, selectLatestOperation } from '../../../components/clients/client-status.ts';
import { toggleClientLinkArgs } from '../../../components/clients/client-settings.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { Button } from '../../../kit/controls/index.ts';
import { actions, useStore } from '../../../store/index.ts';
import { useCommand } from '../shared/CommandButtons.tsx';
import { MissingSelection, RejectionMessage, PanelSection, SelectionTitle } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import styles from './clients.module.css';
import { OperationList } from './OperationList.tsx';
import { ClientSettingsLink } from './ClientSettingsLink.tsx';

const labels = {
  title: (id: number) => `Client C${id}`,
  idle: 'no recent requests',
  clients: 'Clients',
  add: 'Add a client',
  links: (id: number) => `Cut C${id}’s links to`,
  linksNote: 'Partitioning the servers doesn’t affect client links.',
} as const;

const inspectClient = (client: number) => actions.select({ kind: 'client', client });

/**
 * Inspects one client and shows the client settings. Content that changes during playback comes last, so that the
 * controls don't move.
 */
export function ClientDetails({ id }: { readonly id: number }) {
  const exists = useStore(({ network }) => id <= network.clients.length);
  if (!exists) return <MissingSelection kind="client" />;
  return (
    <>
      <SelectionTitle title={labels.title(id)} subtitle={<ClientStatus id={id} />} />
      <ClientPicker id={id} />
      <ClientLinks id={id} />
      <ClientSettingsLink />
      <OperationList />
    </>
  );
}

function ClientStatus({ id }: { readonly id: number }) {
  const client = useStore((state) => selectLatestOperation(state, id));
  // The first alternative is the longest text.
  return client ? clientStatusLine(client)[0] : labels.idle;
}

function ClientPicker({ id }: { readonly id: number }) {
  // The `setDial` command changes a setting. `runCommand` resolves to '' on success.
  const count = useStore(({ network }) => network.settings.clients);
  const { runCommand, rejection } = useCommand();
  const add = async () => {
    if ((await runCommand('setDial', { dial: 'clients', value: count + 1 })) === '') inspectClient(count + 1);
  };
  return (
    <div className={styles.row} role="group" aria-label={labels.clients}>
      <Button onClick={() => void add()}>{labels.add}</Button>
      {range(1, count + 1).map((client) => (
        <Button key={client} aria-pressed={client === id} onClick={() => inspectClient(client)}>
          {sidePanelText.client(client)}
        </Button>
      ))}
      <RejectionMessage text={rejection} />
    </div>
  );
}

function ClientLinks({ id }: { readonly id: number }) {
  const { network, serverCount } = useStoreFields('network', 'serverCount');
  const { runCommand, rejection } = useCommand();
  // The servers that this client can't reach.
  const { cutFrom = [] } = network.clients[id - 1] ?? {};
  return (
    <PanelSection title={labels.links(id)} note={labels.linksNote}>
      <div className={styles.row} role="group" aria-label={labels.links(id)}>
        {range(1, serverCount + 1).map((server) => (
          <Button
            key={server}
            aria-pressed={cutFrom.includes(server)}
            onClick={() => void runCommand('cutClient', toggleClientLinkArgs(network, id, server))}
          >
            {sidePanelText.server(server)}
          </Button>
        ))}
      </div>
      <RejectionMessage text={rejection} />
    </PanelSection>
  );
}
