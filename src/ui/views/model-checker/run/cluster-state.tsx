import { range } from 'd3';
import type { CSSProperties } from 'react';
import { FaultGlyph, RoleGlyph, TermBullet } from '../../../kit/glyphs/index.ts';
import { termColorSlot } from '../../../kit/term-colors.ts';
import { entryState, shortEntryText } from '../../../geometry/logs/cells.ts';
import type { RunDiagramCluster } from '../../../store/model-checker/index.ts';
import type { RunLogColumns } from './layout.ts';
import { runPictureText } from './text.ts';
import styles from './cluster-state.module.css';

/** The servers of one moment, a row each. The rows are as high as `--row`, under a head as high as `--head`. */
export function ClusterServers({ cluster }: { readonly cluster: RunDiagramCluster }) {
  return (
    <ul className={styles.names}>
      {cluster.servers.map((server) => (
        <li key={server.id} className={styles.row}>
          <RoleGlyph role={server.role} status={server.status} term={server.term} />
          <b>S{server.id}</b>
          <TermBullet term={server.term} size={24} label={runPictureText.server(server)} />
        </li>
      ))}
    </ul>
  );
}

/** The last entries of their logs, row by row beside `ClusterServers`. */
export function ClusterLogs(props: { readonly cluster: RunDiagramCluster; readonly columns: RunLogColumns }) {
  const { servers, longest } = props.cluster;
  const { count, pitch, hasCommands } = props.columns;
  const first = Math.max(1, longest - count + 1);
  const indices = range(first, first + count);
  return (
    <div style={{ '--pitch': `${pitch}px` } as CSSProperties}>
      <div className={styles.indices} aria-hidden="true">
        {indices.map((index) => (
          <span key={index}>{index}</span>
        ))}
      </div>
      {servers.map((server) => {
        const entries = indices.map((index) => server.entries.find((entry) => entry.index === index));
        return (
          <div key={server.id} className={styles.row} role="img" aria-label={runPictureText.log(server)}>
            {entries.map((entry, i) =>
              entry === undefined ? (
                <span key={i} className={styles.cell} />
              ) : (
                <span
                  key={i}
                  className={styles.cell}
                  data-term={termColorSlot(entry.term)}
                  data-state={entryState(entry)}
                >
                  <b>{entry.term}</b>
                  {hasCommands && <span>{shortEntryText(entry)}</span>}
                  {entry.doomed && <FaultGlyph kind="stop" size={14} />}
                </span>
              ),
            )}
          </div>
        );
      })}
    </div>
  );
}
