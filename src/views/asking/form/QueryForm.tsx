import type { FormEvent } from 'react';
import { Button } from '../../../design/controls/index.ts';
import { rulesByBox } from '../../../narration/index.ts';
import { rulesOffLine, waysOff } from '../../../narration/rulesOff.ts';
import { asking, type Form, queryOf } from '../../../store/asking/index.ts';
import { Logs, Names } from '../run/Cluster.tsx';
import { logColumns } from '../run/layout.ts';
import { ruleName, startText } from '../words.ts';
import { BoundsFields } from './BoundsFields.tsx';
import { Options, Select } from './fields.tsx';
import { Questions } from './Questions.tsx';
import { words } from './words.ts';
import styles from './Form.module.css';

const RULES = rulesByBox().flatMap(({ rules }) => rules.flatMap(({ id }) => waysOff(id).map((way) => way.id)));
const ROOM_FOR_LOGS = 245;
const SMALL = { kind: 'small' } as const;

/** Where to begin, what to look for and how far. Enter searches. */
export function QueryForm({ form, isAgain }: { readonly form: Form; readonly isAgain: boolean }) {
  const { start, cluster, unsafe } = form;
  const starts = { moment: words.thisMoment, small: startText(SMALL), [start.kind]: startText(start) };
  return (
    <form className={styles.form} aria-label={words.form} onSubmit={submit}>
      <div className={styles.fields}>
        <div>
          <label className={styles.from}>
            {words.from}
            <Select
              label={words.from}
              value={start.kind}
              onChange={(kind) => void asking.setStart(kind === 'small' ? SMALL : undefined)}
            >
              <Options of={Object.entries(starts)} />
            </Select>
          </label>
          <div className={styles.cluster}>
            <Names cluster={cluster} />
            {cluster.longest === 0 ? (
              <p className={styles.note}>{words.noEntries}</p>
            ) : (
              <Logs cluster={cluster} columns={logColumns(cluster.longest, ROOM_FOR_LOGS)} />
            )}
          </div>
          {unsafe.length > 0 && <p className={styles.problem}>{rulesOffLine(unsafe)}</p>}
        </div>
        <Questions form={form} />
        <BoundsFields bounds={queryOf(form).bounds} />
      </div>
      <div className={styles.foot}>
        <Button look="primary" type="submit">
          {isAgain ? words.again : words.search}
        </Button>
        {start.kind !== 'rule' && (
          <Select
            label={words.ruleOff}
            value={start.off ?? ''}
            onChange={(off) => void asking.setRuleOff(RULES.find((id) => id === off))}
          >
            <option value="">{start.off ? words.ruleOn : words.noRuleOff}</option>
            <Options of={RULES.map((id) => [id, ruleName(id)])} />
          </Select>
        )}
      </div>
    </form>
  );
}

function submit(event: FormEvent<HTMLFormElement>): void {
  event.preventDefault();
  const wrong = event.currentTarget.querySelector<HTMLElement>('[aria-invalid="true"]');
  wrong?.closest('details')?.setAttribute('open', '');
  if (wrong) wrong.focus();
  else void asking.search();
}
