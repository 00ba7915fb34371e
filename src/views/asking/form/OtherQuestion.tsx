import { conditionWith, optionsOf } from '../../../components/conditions.ts';
import { OFFERED_CONDITIONS } from '../../../narration/searching.ts';
import { whyNotJudged } from '../../../questions/judged.ts';
import { readText } from '../../../scenarios/format/text.ts';
import type { NamedCondition } from '../../../sim/conditions/parse.ts';
import { asking, type Question, type Sought } from '../../../store/asking/index.ts';
import { catalog } from '../../../store/index.ts';
import { Options, Select, Typed, Whole } from './fields.tsx';
import { words } from './words.ts';
import styles from './Form.module.css';

const EXAMPLE = { leader: 'S2' };
const CONDITIONS = OFFERED_CONDITIONS.map((one) => ({
  label: one.words.label,
  sought: { kind: 'condition', condition: conditionWith(one) } as const,
})).filter(({ sought }) => whyNotJudged(sought) === null);
const GROUPS: Readonly<Record<string, readonly { readonly label: string; readonly sought: Sought }[]>> = {
  [words.properties]: [
    { label: words.anyProperty, sought: { kind: 'breaks', property: 'any' } },
    ...catalog.checks.map(({ id, label }) => ({
      label: words.breaks(label),
      sought: { kind: 'breaks', property: id } as const,
    })),
  ],
  [words.conditions]: CONDITIONS,
  [words.expectation]: [
    { label: words.holds, sought: { kind: 'expect', expect: EXAMPLE } },
    { label: words.fails, sought: { kind: 'expect', expect: EXAMPLE, not: true } },
  ],
};

function keyOf(sought: Sought): string {
  if (sought.kind === 'breaks') return sought.property;
  if (sought.kind === 'condition') return sought.condition.name;
  return sought.kind === 'expect' && sought.not ? 'not' : sought.kind;
}
const soughtBy = (key: string): Sought =>
  Object.values(GROUPS)
    .flat()
    .find(({ sought }) => keyOf(sought) === key)!.sought;

/** Any safety property, any condition of "Run until", any expectation of scenario files; and what must not happen before. */
export function OtherQuestion({ question, size }: { readonly question: Question; readonly size: number }) {
  const { without, ...sought } = question;
  const set = (to: Sought, leftOut: NamedCondition | undefined) =>
    void asking.setQuestion({ ...to, ...(leftOut && { without: leftOut }) });
  return (
    <div className={styles.other}>
      <label>
        {words.sought}
        <Select label={words.sought} value={keyOf(sought)} onChange={(key) => set(soughtBy(key), without)}>
          {Object.entries(GROUPS).map(([group, all]) => (
            <optgroup key={group} label={group}>
              <Options of={all.map((one) => [keyOf(one.sought), one.label])} />
            </optgroup>
          ))}
        </Select>
      </label>
      {sought.kind === 'condition' && (
        <Params
          condition={sought.condition}
          size={size}
          onChange={(condition) => set({ ...sought, condition }, without)}
        />
      )}
      {sought.kind === 'expect' && (
        <Typed
          label={words.expectation}
          className="mono"
          text={JSON.stringify(sought.expect)}
          take={(text) => {
            const read = readText(text);
            if (!read.ok || typeof read.value !== 'object' || Array.isArray(read.value)) return words.notJson;
            set({ ...sought, expect: { ...read.value } }, without);
            return '';
          }}
        />
      )}
      <label>
        {words.without}
        <Select
          label={words.without}
          value={without?.name ?? ''}
          onChange={(key) => set(sought, CONDITIONS.find((one) => keyOf(one.sought) === key)?.sought.condition)}
        >
          <option value="">{words.noneLeftOut}</option>
          <Options of={CONDITIONS.map((one) => [keyOf(one.sought), one.label])} />
        </Select>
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
          <Whole label={param.label} min={param.min} max={param.max} value={Number(args[param.name])} onChange={set} />
        ) : (
          <Select
            label={param.label}
            value={String(args[param.name])}
            onChange={(value) => set(param.type === 'choice' ? value : Number(value))}
          >
            <Options of={optionsOf(param, props.size) ?? []} />
          </Select>
        )}
      </label>
    );
  });
}
