import { TabScrollArea } from '../shared/parts.tsx';
import { useWhy } from './use-why.ts';
import { WhySection } from './WhySection.tsx';
import styles from './why.module.css';

/**
 * A panel with only the "Why?" section, which explains the selected item. The section is normally in the Details tab,
 * which presentations don't have.
 */
export function WhyPanel() {
  return (
    <TabScrollArea className={styles.panel}>
      <WhySection why={useWhy(/* isEnabled */ true, /* messageQuestion */ null)} />
    </TabScrollArea>
  );
}
