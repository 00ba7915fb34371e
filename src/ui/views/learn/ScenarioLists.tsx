import { useId, useState } from 'react';
import { cx, icons } from '../../kit/controls/index.ts';
import { actions, type LibraryCard, useStore } from '../../store/index.ts';
import { RunLink } from './RunLink.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { learnText } from './text.ts';
import styles from './ScenarioLists.module.css';

/** The scenarios of one topic. They are split into two lists, so that unfolding variants moves only one column. */
export function ScenarioLists({ scenarios }: { readonly scenarios: readonly LibraryCard[] }) {
  const mainScenarios = scenarios.filter(({ variantOf }) => variantOf === null);
  const half = Math.ceil(mainScenarios.length / 2);
  const columns = [mainScenarios.slice(0, half), mainScenarios.slice(half)].filter((column) => column.length > 0);
  return (
    <div className={styles.columns}>
      {columns.map((column) => (
        <ul key={column[0]!.name} className={styles.list}>
          {column.map((main) => (
            <ScenarioFamily
              key={main.name}
              main={main}
              variants={scenarios.filter(({ variantOf }) => variantOf === main.name)}
            />
          ))}
        </ul>
      ))}
    </div>
  );
}

function ScenarioFamily({ main, variants }: { readonly main: LibraryCard; readonly variants: readonly LibraryCard[] }) {
  // A user who comes back from one scenario of a family often wants to try the next.
  const [isUnfolded, setUnfolded] = useState(() =>
    [main, ...variants].some(({ name }) => name === useStore.getState().scenario?.name),
  );
  const variantsId = useId();
  return (
    <li>
      <div className={styles.row}>
        <ScenarioLink scenario={main} />
        {variants.length > 0 && (
          <button
            type="button"
            className={styles.toggle}
            aria-label={learnText.variantsOf(variants.length, main.title)}
            aria-expanded={isUnfolded}
            aria-controls={isUnfolded ? variantsId : undefined}
            onClick={() => setUnfolded(!isUnfolded)}
          >
            {learnText.variants(variants.length)}
            {isUnfolded ? <icons.ChevronUp /> : <icons.ChevronDown />}
          </button>
        )}
      </div>
      {isUnfolded && variants.length > 0 && (
        <ul id={variantsId}>
          {variants.map((variant) => (
            <li key={variant.name} className={cx(styles.row, styles.variant)}>
              <ScenarioLink scenario={variant} />
            </li>
          ))}
        </ul>
      )}
    </li>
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
      data-card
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
