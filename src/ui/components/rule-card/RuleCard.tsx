import type { ReactNode } from 'react';
import styles from './RuleCard.module.css';

interface Props {
  readonly rules: readonly { readonly name: string; readonly detail: string }[];
  /** The later rules are hidden. By default, all are found. */
  readonly foundCount?: number;
  /** Each has a cell for every rule. A card without them highlights the last rule that was found. */
  readonly columns?: readonly { readonly title: string; readonly cells: readonly ReactNode[] }[];
}

/** The rules that a student has found so far. It reads no state. */
export function RuleCard({ rules, foundCount = rules.length, columns = [] }: Props): ReactNode {
  const hasColumns = columns.length > 0;
  return (
    <div className={styles.card} data-columns={hasColumns || undefined}>
      <table>
        <caption>
          <b>Your rules</b> <span>{`${foundCount} of ${rules.length}`}</span>
        </caption>
        {hasColumns && (
          <thead>
            <tr>
              <td />
              {['In your words', ...columns.map(({ title }) => title)].map((title) => (
                <th key={title}>{title}</th>
              ))}
            </tr>
          </thead>
        )}
        <tbody>
          {rules.map(({ name, detail }, i) => (
            <tr key={name} className={!hasColumns && i === foundCount - 1 ? styles.newest : undefined}>
              <th scope="row">{i + 1}</th>
              {i < foundCount ? (
                <td>
                  <b>{name}</b> <span>{detail}</span>
                </td>
              ) : (
                <td className={styles.missing}>Not found yet</td>
              )}
              {columns.map(({ title, cells }) => (
                <td key={title}>{cells[i]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
