import { openClients } from '../../../components/clientSettings.ts';
import { Button } from '../../../design/controls/index.ts';
import { Section } from '../parts.tsx';
import styles from './clients.module.css';
import { OperationForm } from './OperationForm.tsx';
import { Operations } from './Operations.tsx';

const words = { title: 'Client write or read', settings: 'Clients: rates, reads, sessions' } as const;

/** The form for one operation, and what became of the last ones. */
export const ByHand = () => (
  <>
    <Section title={words.title}>
      <OperationForm />
      <ToClients />
    </Section>
    <Operations />
  </>
);

/** Stands wherever somebody may look for what is set for clients. */
export const ToClients = () => (
  <Button className={styles.below} onClick={openClients}>
    {words.settings}
  </Button>
);
