import type { FormEvent } from 'react';
import { Button } from '../../../kit/controls/index.ts';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { rulesByBox } from '../../../../narration/index.ts';
import { mutantsOfRule } from '../../../../narration/rules/broken-rule-text.ts';
import { brokenRulesSummary } from '../../../../narration/rules/broken-rules.ts';
import { queryFormActions, type ModelCheckForm, toModelCheckQuery } from '../../../store/model-checker/index.ts';
import { ClusterLogs, ClusterServers } from '../run/cluster-state.tsx';
import { runLogColumns } from '../run/layout.ts';
import { ruleName, startText } from '../text.ts';
import { BoundsFields } from './BoundsFields.tsx';
import { SelectOptions, SelectField } from './fields.tsx';
import { CommonQueries } from './CommonQueries.tsx';
import { queryFormText } from './text.ts';
import styles from './Form.module.css';

const RULES = rulesByBox().flatMap(({ rules }) =>
  rules.flatMap(({ id }) => mutantsOfRule(id).map((mutant) => mutant.id)),
);
const LOGS_WIDTH = 245;
const SMALL_CLUSTER_START = { kind: 'small' } as const;

/** The form for the starting state, the question and the bounds. Enter starts the search. */
export function QueryForm({ form, hasSearched }: { readonly form: ModelCheckForm; readonly hasSearched: boolean }) {
  // `start.off` is the rule that is turned off for this search, if any. `cluster.longest` is the longest log's length.
  const { start, cluster, unsafe: disabledRules } = form;
  const startLabels = {
    moment: queryFormText.thisMoment,
    small: startText(SMALL_CLUSTER_START),
    [start.kind]: startText(start),
  };
  return (
    <form className={styles.form} aria-label={queryFormText.form} onSubmit={submit}>
      <div className={styles.fields}>
        <div>
          <label className={styles.from}>
            {queryFormText.from}
            <SelectField
              label={queryFormText.from}
              value={start.kind}
              onChange={(kind) => void queryFormActions.setStart(kind === 'small' ? SMALL_CLUSTER_START : undefined)}
            >
              <SelectOptions options={Object.entries(startLabels)} />
            </SelectField>
          </label>
          <div className={styles.cluster}>
            <ClusterServers cluster={cluster} />
            {cluster.longest === 0 ? (
              <p className={styles.note}>{queryFormText.noEntries}</p>
            ) : (
              <ClusterLogs cluster={cluster} columns={runLogColumns(cluster.longest, LOGS_WIDTH)} />
            )}
          </div>
          {disabledRules.length > 0 && (
            <p className={styles.problem}>
              <SubscriptText text={brokenRulesSummary(disabledRules)} />
            </p>
          )}
        </div>
        <CommonQueries form={form} />
        <BoundsFields bounds={toModelCheckQuery(form).bounds} />
      </div>
      <div className={styles.foot}>
        <Button look="primary" type="submit">
          {hasSearched ? queryFormText.again : queryFormText.search}
        </Button>
        {start.kind !== 'rule' && (
          <SelectField
            label={queryFormText.ruleOff}
            value={start.off ?? ''}
            onChange={(ruleId) => void queryFormActions.setRuleOff(RULES.find((id) => id === ruleId))}
          >
            <option value="">{start.off ? queryFormText.ruleOn : queryFormText.noRuleOff}</option>
            <SelectOptions options={RULES.map((id) => [id, ruleName(id)])} />
          </SelectField>
        )}
      </div>
    </form>
  );
}

function submit(event: FormEvent<HTMLFormElement>): void {
  event.preventDefault();
  const invalidField = event.currentTarget.querySelector<HTMLElement>('[aria-invalid="true"]');
  invalidField?.closest('details')?.setAttribute('open', '');
  if (invalidField) invalidField.focus();
  else void queryFormActions.search();
}
