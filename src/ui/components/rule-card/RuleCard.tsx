import type { ReactNode } from 'react';
import styles from './RuleCard.module.css';

interface Props {
  readonly rules: readonly { readonly name: string; readonly detail: ReactNode }[];
  /** Where the rules begin in a longer list. */
  readonly place?: { readonly number: number; readonly total: number } | undefined;
  /** The later rules are hidden. By default, all are found. */
  readonly foundCount?: number;
  /** Replaces “Your rules” and their count, on a card that doesn't follow the student's progress. */
  readonly title?: string;
}

/** The rules that a student has found so far. It reads no state. */
export function RuleCard({ rules, place, foundCount = rules.length, title }: Props): ReactNode {
  const { number, total } = place ?? { number: 1, total: rules.length };
  return (
    <div className={styles.card}>
      <table>
        <caption>
          <b>{title ?? 'Your rules'}</b>{' '}
          {!title && total > 1 && <span>{`${number - 1 + foundCount} of ${total}`}</span>}
        </caption>
        <tbody>
          {rules.map(({ name, detail }, i) => (
            <tr key={name} className={i === foundCount - 1 ? styles.newest : undefined}>
              <th scope="row">{number + i}</th>
              {i < foundCount ? (
                <td>
                  <b>{name}</b> <span>{detail}</span>
                </td>
              ) : (
                <td className={styles.missing}>Not found yet</td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
