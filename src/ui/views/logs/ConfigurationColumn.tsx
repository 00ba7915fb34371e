import { memo } from 'react';
import { configurationName } from '../../components/quorum/configuration-names.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { shortConfiguration } from '../../geometry/logs/cells.ts';
import { useStore } from '../../store/index.ts';
import styles from './Logs.module.css';
import { logsText } from './text.ts';

/** In pixels. */
export const CONFIGURATION_COLUMN_WIDTH = 74;

export interface LogSideColumnProps {
  readonly serverIds: readonly number[];
  readonly headerHeight: number;
  readonly rowHeight: number;
}

/**
 * Shows the configuration that each server uses, which is normally the latest in its log, committed or not (MC-2).
 * Screen readers get the same information from the grid's row headers.
 */
export const ConfigurationColumn = memo(function ConfigurationColumn({
  serverIds,
  headerHeight,
  rowHeight,
}: LogSideColumnProps) {
  const members = useStore((state) => state.membership);
  // `configurationByServer` has each server's position in `configurationsInUse`.
  const newestIndex = Math.max(...members.configurationsInUse.map(({ index }) => index));
  const isNewest = (id: number) => {
    const serverConfig = members.configurationsInUse[members.configurationByServer[id] ?? -1];
    return serverConfig?.index === newestIndex && serverConfig.configuration.voters.length > 0;
  };
  return (
    <div className={styles.sideColumn} style={{ width: CONFIGURATION_COLUMN_WIDTH }} aria-hidden="true">
      <span style={{ height: headerHeight }}>{logsText.configurationColumn}</span>
      {serverIds.map((id) => (
        <span key={id} style={{ height: rowHeight }} data-newest={isNewest(id) || undefined}>
          <SubscriptText text={shortConfiguration(configurationName(members, id))} />
        </span>
      ))}
    </div>
  );
});
