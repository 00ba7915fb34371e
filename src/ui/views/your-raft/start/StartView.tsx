import type { ReactNode } from 'react';
import { useYourRaft } from '../../../store/your-raft/index.ts';
import { DropZone } from './DropZone.tsx';
import { ManualLink } from './ManualLink.tsx';
import { SampleList } from './SampleList.tsx';
import { StateLineGuide } from './StateLineGuide.tsx';
import styles from './StartView.module.css';

/** The page while no log is open: the ways to open one, and the code that prints a state line. */
export function StartView(): ReactNode {
  const problem = useYourRaft((state) => state.problem);
  return (
    <>
      <div className={styles.header}>
        <h1>Visualize and check your own Raft logs</h1>
        <p>See every election on a timeline, and find the log lines that show a safety violation.</p>
      </div>
      {problem !== null && (
        <div className={styles.problem} role="alert">
          <h2>{problem.title}</h2>
          {problem.details.map((detail, i) => (
            <p key={i}>{detail}</p>
          ))}
        </div>
      )}
      <div className={styles.columns}>
        <div className={styles.sources}>
          <DropZone />
          <SampleList />
        </div>
        <section className={styles.guide}>
          <h2>For your own implementation, print one line per state change</h2>
          <StateLineGuide />
        </section>
      </div>
      <p className={styles.testCommand}>
        To test your implementation with simulated crashes and partitions, run{' '}
        <code>npx raftarium test -- python3 raft.py</code>. It saves a failed run as a file that opens here.{' '}
        <ManualLink path="implementations.html">Testing an implementation</ManualLink>
      </p>
    </>
  );
}
