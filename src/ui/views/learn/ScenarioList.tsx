import { useId } from 'react';
import { icons } from '../../kit/controls/index.ts';
import { actions, type LibraryCard, useStore } from '../../store/index.ts';
import { RunLink } from './RunLink.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { learnText } from './text.ts';
import styles from './ScenarioList.module.css';

/** Links that open scenarios in the Playground. */
export function ScenarioList({ scenarios }: { readonly scenarios: readonly LibraryCard[] }) {
  return (
    <ul className={styles.list}>
      {scenarios.map((scenario) => (
        <li key={scenario.name}>
          <ScenarioLink scenario={scenario} />
        </li>
      ))}
    </ul>
  );
}

function ScenarioLink({ scenario: { name, title, goal } }: { readonly scenario: LibraryCard }) {
  const isDone = useStore((state) => state.completedScenarios.includes(name));
  const id = useId();
  return (
    <RunLink
      className={styles.link}
      fragment={name}
      onOpen={() => void actions.openScenario(name, { playing: true })}
      aria-labelledby={`${id}-title`}
      aria-describedby={`${id}-goal`}
      data-card // The arrow keys move the focus among the links that have this attribute.
    >
      <icons.Play />
      <span>
        <b id={`${id}-title`}>
          <SubscriptText text={title} />{' '}
          {isDone && (
            <span className={styles.done} role="img" aria-label={learnText.done}>
              <icons.Check />
            </span>
          )}
        </b>
        <span id={`${id}-goal`} className={styles.goal}>
          <SubscriptText text={goal} />
        </span>
      </span>
    </RunLink>
  );
}
