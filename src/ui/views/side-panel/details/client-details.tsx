import { range } from 'd3';
import { FieldList, FieldRow } from '../../../components/fields/fields.tsx';
import { clientStatusLine, selectLatestOperation } from '../../../components/clients/client-status.ts';
import { selectCanRevealOutcome } from '../../../components/question/lesson-selectors.ts';
import { Button } from '../../../kit/controls/index.ts';
import { actions, catalog, useStore } from '../../../store/index.ts';
import { ClientSettingsLink } from '../clients/ClientSettingsLink.tsx';
import { OperationList } from '../clients/OperationList.tsx';
import { useCommand } from '../shared/CommandButtons.tsx';
import { PanelSection, RejectionMessage } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import { DetailsHeading } from './DetailsHeading.tsx';
import styles from './DetailsTab.module.css';

const labels = {
  description: 'Client',
  latestRequest: 'Latest request',
  readMode: 'Read mode',
  cutFrom: 'Links cut to',
  clients: 'Clients',
  linksNote: 'Partitioning the servers doesn’t affect client links.',
  add: 'Add a client',
} as const;

const selectClient = (client: number) => actions.select({ kind: 'client', client });

/** A client's latest request, its read mode and its faulty links. */
export function ClientDetails({ id }: { readonly id: number }) {
  const { clients, defaultReadMode } = useStore((state) => state.network);
  const operation = useStore((state) => selectLatestOperation(state, id));
  const showsAnswerSpoilers = useStore(selectCanRevealOutcome);
  return (
    <>
      <DetailsHeading title={sidePanelText.client(id)} description={labels.description} isRepeatedInTabLabel />
      <FieldList>
        {/* `clientStatusLine` returns several wordings of the status, the longest first. */}
        {showsAnswerSpoilers && (
          <FieldRow name={labels.latestRequest}>
            {operation ? clientStatusLine(operation)[0] : sidePanelText.none}
          </FieldRow>
        )}
        <FieldRow name={labels.readMode}>
          {catalog.readModes.find((readMode) => readMode.id === defaultReadMode)!.label}
        </FieldRow>
        <FieldRow name={labels.cutFrom}>{sidePanelText.servers(clients[id - 1]?.cutFrom ?? [])}</FieldRow>
      </FieldList>
    </>
  );
}

/** The other clients and the recent operations. The list comes last, so that its changes don't move the buttons. */
export function MoreClientDetails({ id }: { readonly id: number }) {
  const clientCount = useStore(({ network }) => network.settings.clients);
  const { runCommand, rejection } = useCommand();
  const addClient = async () => {
    const problem = await runCommand('changeSetting', { setting: 'clients', value: clientCount + 1 });
    if (problem === '') selectClient(clientCount + 1);
  };
  return (
    <>
      <PanelSection title={labels.clients} note={labels.linksNote}>
        <div className={styles.row} role="group" aria-label={labels.clients}>
          <Button onClick={() => void addClient()}>{labels.add}</Button>
          {range(1, clientCount + 1).map((client) => (
            <Button key={client} aria-pressed={client === id} onClick={() => selectClient(client)}>
              {sidePanelText.client(client)}
            </Button>
          ))}
        </div>
        <RejectionMessage text={rejection} />
        <ClientSettingsLink />
      </PanelSection>
      <OperationList />
    </>
  );
}
