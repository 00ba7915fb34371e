import { useEffect } from 'react';
import { IconButton, icons } from '../../kit/controls/index.ts';
import { ruleText } from '../../../narration/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { quizText } from './text.ts';
import styles from './Quiz.module.css';

const close = () => actions.openRule('');

/** The rule whose id was pressed in an explanation, in one sentence, with its section. */
export function QuizRuleCard() {
  const id = useStore((state) => state.selectedRule);
  const rule = ruleText(id);
  // One that is open in the panel of the run was not asked for here.
  useEffect(close, []);
  return (
    <div role="status">
      {rule && (
        <div className={styles.rule}>
          <p>
            <b>{`${rule.name} (${rule.section}, ${id}):`}</b> <SubscriptText text={rule.line} />
          </p>
          <IconButton look="quiet" label={quizText.closeRule} onClick={close}>
            <icons.Cross />
          </IconButton>
        </div>
      )}
    </div>
  );
}
