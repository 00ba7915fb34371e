import { Button } from '../../../kit/controls/index.ts';
import { PanelSection } from '../shared/parts.tsx';
import { OperationForm } from './OperationForm.tsx';
import { OperationList } from './OperationList.tsx';
import { actions } from '../../../store/index.ts';
import styles from './clients.module.css';

const labels = { title: 'Client write or read', settings: 'Client settings' } as const;

/** The form for sending a client operation, followed by the recent operations. */
export const ManualOperations = () => (
  <>
    <PanelSection title={labels.title}>
      <OperationForm />
      <ClientSettingsLink />
    </PanelSection>
    <OperationList />
  </>
);

/** A button that opens the client settings. It appears wherever a user might look for them. */
export const ClientSettingsLink = () => (
  <Button className={styles.below} onClick={actions.openClientSettings}>
    {labels.settings}
  </Button>
);
