import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { useStore } from '../../../store/index.ts';
import styles from './membership.module.css';

const labels = {
  steps: 'Progress of the membership change',
  names: { old: 'C_old', both: 'C_old,new', new: 'C_new' },
  now: 'current',
  quorum: { old: 'old majority', both: 'both majorities', new: 'new majority' },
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
            {i + 1} <SubscriptText text={labels.names[who]} />
          </b>
          <span>{who === step.now ? labels.now : labels.quorum[who]}</span>
        </li>
      ))}
    </ol>
  );
}
