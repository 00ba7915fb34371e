import { useEffect } from 'react';
import { IconButton, icons } from '../../kit/controls/index.ts';
import { ruleText } from '../../../narration/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { quizText } from './text.ts';
import styles from './Quiz.module.css';

const NO_RULE = '';
const close = () => actions.openRule(NO_RULE);

/** Summarizes the rule whose name the user clicked in an explanation. */
export function QuizRuleCard() {
  const id = useStore((state) => state.selectedRule);
  const rule = ruleText(id);
  // Close any rule that was already open in the side panel, because the user didn't ask for it here.
  useEffect(close, []);
  return (
    <div role="status">
      {rule && (
        <div className={styles.rule}>
          <p>
            <b>{`${rule.name} (${rule.section}):`}</b> <SubscriptText text={rule.statement} />
          </p>
          <IconButton variant="quiet" label={quizText.closeRule} onClick={close}>
            <icons.Cross />
          </IconButton>
        </div>
      )}
    </div>
  );
}
