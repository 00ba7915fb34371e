import { Button } from '../../../kit/controls/index.ts';
import { PanelSection } from '../shared/parts.tsx';
import { OperationForm } from './OperationForm.tsx';
import { OperationList } from './OperationList.tsx';
import { actions } from '../../../store/index.ts';
import styles from './clients.module.css';

const labels = { title: 'Client write or read', settings: 'Client settings' } as const;

/** The form for one operation, and what became of the last ones. */
export const ManualOperations = () => (
  <>
    <PanelSection title={labels.title}>
      <OperationForm />
      <ClientSettingsLink />
    </PanelSection>
    <OperationList />
  </>
);

/** Stands wherever somebody may look for what is set for clients. */
export const ClientSettingsLink = () => (
  <Button className={styles.below} onClick={actions.openClientSettings}>
    {labels.settings}
  </Button>
);
