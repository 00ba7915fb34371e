import { TabScrollArea } from '../shared/parts.tsx';
import { useWhy } from './use-why.ts';
import { WhySection } from './WhySection.tsx';
import styles from './why.module.css';

/** The "Why?" section, which explains the selection, by itself. It is for presentations, which have no Details tab. */
export function WhyPanel() {
  return (
    <TabScrollArea className={styles.panel}>
      <WhySection why={useWhy(true, null)} />
    </TabScrollArea>
  );
}
