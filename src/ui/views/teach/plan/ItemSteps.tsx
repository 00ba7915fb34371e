import { useEffect, useRef } from 'react';
import { type ResolvedItem, withStepShown } from '../../../../content/plans/resolve.ts';
import { proseToPlainText } from '../../../../formats/prose.ts';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { Button, icons } from '../../../kit/controls/index.ts';
import { planActions } from '../../../store/plans/index.ts';
import { updateItem } from './items.ts';
import { planText } from './text.ts';
import styles from './ItemList.module.css';

/** A checkbox for each step of an item in a lesson plan. An unchecked step gets no slide. */
export function ItemSteps(props: {
  /** The item together with its loaded title and steps. */
  readonly resolved: ResolvedItem;
  readonly isEditable: boolean;
  /** Null if the item cannot be presented. */
  readonly onPresent: (() => void) | null;
}) {
  const { resolved, isEditable, onPresent } = props;
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => {
    list.current!.parentElement!.scrollIntoView({ block: 'nearest' });
  }, []);
  const setShown = (stepId: string, isShown: boolean) => {
    const problem = updateItem(resolved.item, withStepShown(resolved, stepId, isShown));
    if (problem !== '') planActions.showMessage({ text: problem, isProblem: true });
  };
  return (
    <ul ref={list} className={styles.steps} aria-label={planText.stepsOf(resolved.title)}>
      {resolved.steps.map(({ id, title, kind, isIncludedInPlan }) => (
        <li key={id}>
          <label>
            <input
              type="checkbox"
              checked={isIncludedInPlan}
              disabled={!isEditable}
              onChange={() => setShown(id, !isIncludedInPlan)}
            />
            <span>
              <span data-skipped={!isIncludedInPlan || undefined}>
                <SubscriptText text={proseToPlainText(title)} />
              </span>{' '}
              {kind !== 'statement' && <span className={styles.badge}>{planText.stepKinds[kind]}</span>}
            </span>
          </label>
        </li>
      ))}
      {onPresent && (
        <li>
          <Button variant="quiet" onClick={onPresent}>
            <icons.Play />
            {planText.presentFromHere}
          </Button>
        </li>
      )}
    </ul>
  );
}
