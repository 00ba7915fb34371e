import { Button } from '../../../kit/controls/index.ts';
import { actions } from '../../../store/index.ts';
import styles from './clients.module.css';

/** A button that opens the client settings. It appears wherever a user might look for them. */
export const ClientSettingsLink = () => (
  <Button className={styles.below} onClick={() => actions.openPanel('clients')}>
    Client settings
  </Button>
);
