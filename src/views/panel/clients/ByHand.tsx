import { openClientSettings } from '../../../components/clientSettings.ts';
import { Button } from '../../../design/controls/index.ts';
import { PanelSection } from '../parts.tsx';
import styles from './clients.module.css';
import { OperationForm } from './OperationForm.tsx';
import { OperationList } from './Operations.tsx';

const words = { title: 'Client write or read', settings: 'Clients: rates, reads, sessions' } as const;

/** The form for one operation, and what became of the last ones. */
export const ManualOperations = () => (
  <>
    <PanelSection title={words.title}>
      <OperationForm />
      <ClientSettingsLink />
    </PanelSection>
    <OperationList />
  </>
);

/** Stands wherever somebody may look for what is set for clients. */
export const ClientSettingsLink = () => (
  <Button className={styles.below} onClick={openClientSettings}>
    {words.settings}
  </Button>
);
