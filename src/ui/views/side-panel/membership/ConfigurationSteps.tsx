import { useStore } from '../../../store/index.ts';
import styles from './membership.module.css';

const labels = {
  steps: 'How far the change is',
  names: { old: 'Old', both: 'Both', new: 'New' },
  now: 'now',
  alone: { old: 'decide alone', both: 'must agree', new: 'decide alone' },
} as const;

const JOINT = ['old', 'both', 'new'] as const;
const SINGLE = ['old', 'new'] as const;

/** Who decides now, before and after, while the members change. */
export function ConfigurationSteps() {
  const step = useStore((state) => state.members.step);
  if (step === null) return null;
  return (
    <ol className={styles.steps} aria-label={labels.steps}>
      {(step.isJoint ? JOINT : SINGLE).map((who, i) => (
        <li key={who} aria-current={who === step.now ? 'step' : undefined}>
          <b>
            {i + 1} {labels.names[who]}
          </b>
          <span>{who === step.now ? labels.now : labels.alone[who]}</span>
        </li>
      ))}
    </ol>
  );
}
