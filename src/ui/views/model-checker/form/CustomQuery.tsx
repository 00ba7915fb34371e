import { buildCondition, parameterOptions } from '../../../components/commands/condition-parameters.ts';
import { checkName } from '../../../../narration/index.ts';
import { OFFERED_CONDITIONS } from '../../../../narration/navigation/run-until.ts';
import { whyUnsupported } from '../../../../model-checker/supported-checks.ts';
import { parseJson } from '../../../../formats/scenario/file/json-parser.ts';
import type { NamedCondition } from '../../../../sim/conditions/parse.ts';
import { queryFormActions, type ModelCheckQuery, type QueryGoal } from '../../../store/model-checker/index.ts';
import { catalog } from '../../../store/index.ts';
import { SelectOptions, SelectField, ParsedField, IntegerField } from './fields.tsx';
import { queryFormText } from './text.ts';
import styles from './Form.module.css';

const EXAMPLE = { leader: 'S2' };
const CONDITIONS = OFFERED_CONDITIONS.map((option) => ({
  label: option.label,
  sought: { kind: 'condition', condition: buildCondition(option) } as const,
})).filter(({ sought }) => whyUnsupported(sought) === null);
const GROUPS: Readonly<Record<string, readonly { readonly label: string; readonly sought: QueryGoal }[]>> = {
  [queryFormText.properties]: [
    { label: queryFormText.anyProperty, sought: { kind: 'breaks', property: 'any' } },
    ...catalog.checks.map(({ id }) => ({
      label: queryFormText.violated(checkName(id)),
      sought: { kind: 'breaks', property: id } as const,
    })),
  ],
  [queryFormText.conditions]: CONDITIONS,
  [queryFormText.expectation]: [
    { label: queryFormText.holds, sought: { kind: 'expect', expect: EXAMPLE } },
    { label: queryFormText.fails, sought: { kind: 'expect', expect: EXAMPLE, not: true } },
  ],
};

function keyOf(sought: QueryGoal): string {
  if (sought.kind === 'breaks') return sought.property;
  if (sought.kind === 'condition') return sought.condition.name;
  return sought.kind === 'expect' && sought.not ? 'not' : sought.kind;
}
const goalByKey = (key: string): QueryGoal =>
  Object.values(GROUPS)
    .flat()
    .find(({ sought }) => keyOf(sought) === key)!.sought;

/**
 * The form for a custom question: a safety property, a "Run until" condition or a scenario expectation, with an
 * optional condition that excludes runs.
 */
export function CustomQuery({ question, size }: { readonly question: ModelCheckQuery; readonly size: number }) {
  const { without, ...sought } = question;
  const set = (to: QueryGoal, excluded: NamedCondition | undefined) =>
    void queryFormActions.setQuestion({ ...to, ...(excluded && { without: excluded }) });
  return (
    <div className={styles.other}>
      <label>
        {queryFormText.goal}
        <SelectField label={queryFormText.goal} value={keyOf(sought)} onChange={(key) => set(goalByKey(key), without)}>
          {Object.entries(GROUPS).map(([group, all]) => (
            <optgroup key={group} label={group}>
              <SelectOptions of={all.map((option) => [keyOf(option.sought), option.label])} />
            </optgroup>
          ))}
        </SelectField>
      </label>
      {sought.kind === 'condition' && (
        <Params
          condition={sought.condition}
          size={size}
          onChange={(condition) => set({ ...sought, condition }, without)}
        />
      )}
      {sought.kind === 'expect' && (
        <ParsedField
          label={queryFormText.expectation}
          className="mono"
          text={JSON.stringify(sought.expect)}
          take={(text) => {
            const parsed = parseJson(text);
            if (!parsed.ok || typeof parsed.value !== 'object' || Array.isArray(parsed.value))
              return queryFormText.notJson;
            set({ ...sought, expect: { ...parsed.value } }, without);
            return '';
          }}
        />
      )}
      <label>
        {queryFormText.without}
        <SelectField
          label={queryFormText.without}
          value={without?.name ?? ''}
          onChange={(key) => set(sought, CONDITIONS.find((option) => keyOf(option.sought) === key)?.sought.condition)}
        >
          <option value="">{queryFormText.noExclusions}</option>
          <SelectOptions of={CONDITIONS.map((option) => [keyOf(option.sought), option.label])} />
        </SelectField>
      </label>
      {without && <Params condition={without} size={size} onChange={(condition) => set(sought, condition)} />}
    </div>
  );
}

function Params(props: {
  readonly condition: NamedCondition;
  readonly size: number;
  readonly onChange: (condition: NamedCondition) => void;
}) {
  const { name, args } = props.condition;
  const { params } = OFFERED_CONDITIONS.find(({ id }) => id === name)!;
  return params.map((param) => {
    const set = (value: string | number) => props.onChange({ name, args: { ...args, [param.name]: value } });
    return (
      <label key={`${name} ${param.name}`} className={styles.bound}>
        <span>{param.label}</span>
        {param.type === 'integer' ? (
          <IntegerField
            label={param.label}
            min={param.min}
            max={param.max}
            value={Number(args[param.name])}
            onChange={set}
          />
        ) : (
          <SelectField
            label={param.label}
            value={String(args[param.name])}
            onChange={(value) => set(param.type === 'choice' ? value : Number(value))}
          >
            <SelectOptions of={parameterOptions(param, props.size) ?? []} />
          </SelectField>
        )}
      </label>
    );
  });
}
