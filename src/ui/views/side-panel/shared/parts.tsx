/** What the tabs of the side panel are made of. */
import type { ComponentProps, ReactNode } from 'react';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { cx } from '../../../kit/controls/index.ts';
import type { SentenceMark } from '../../../../narration/index.ts';
import type { Selection } from '../../../store/index.ts';
import { sidePanelText } from './text.ts';
import styles from './parts.module.css';

/** The room of a tab: it scrolls by itself. */
export const TabScrollArea = ({ className, ...props }: ComponentProps<'div'>) => (
  <div className={cx(styles.scroll, className)} {...props} />
);

const withSubscripts = (node: ReactNode): ReactNode =>
  typeof node === 'string' ? <SubscriptText text={node} /> : node;

/** A titled part of a panel. */
export function PanelSection({ title, note, children }: { title: string; note?: string; children: ReactNode }) {
  return (
    <section className={styles.section}>
      <h3>
        {title}
        {note && <span className={styles.note}>{withSubscripts(note)}</span>}
      </h3>
      {children}
    </section>
  );
}

/** Names and values of a state or a message. */
export const FieldList = ({ children }: { children: ReactNode }) => <dl>{children}</dl>;

interface FieldProps {
  readonly name: string;
  readonly children: ReactNode;
  /** It differs from what it was before the last step. */
  readonly changed?: boolean;
}
export const FieldRow = ({ name, children, changed = false }: FieldProps) => (
  <div className={styles.field} data-changed={changed || undefined}>
    <dt>{name}</dt>
    <dd>
      {withSubscripts(children)}
      {changed && <span className={styles.changed}>{sidePanelText.changed}</span>}
    </dd>
  </div>
);

/** What is selected, by name, and what it is. */
export function SelectionTitle({ glyph, title, lead }: { glyph?: ReactNode; title: ReactNode; lead?: ReactNode }) {
  return (
    <header className={styles.title}>
      {glyph}
      <div>
        <h2>{withSubscripts(title)}</h2>
        {lead && <PanelNote size="lead">{lead}</PanelNote>}
      </div>
    </header>
  );
}

/** The sentence of a refusal, where it was caused. */
export const RejectionMessage = ({ text }: { text: string }) =>
  text && (
    <p role="alert" className={styles.problem}>
      <SubscriptText text={text} />
    </p>
  );

/** A disc, hollow where it was tested and refused; a fault is a red square on edge, any other act one in focus. Decoration: the row says it in words. */
export const EventMarker = ({ mark }: { mark: SentenceMark }) => (
  <span className={styles.mark} data-mark={mark} aria-hidden="true" />
);

const GONE = {
  none: '',
  server: 'This server does not exist in this run.',
  client: 'This client does not exist at this point in the run.',
  message: 'This message is no longer in flight.',
  link: 'This link does not exist in this run.',
  entry: 'This entry is no longer in any log.',
  event: 'This event is no longer in the recorded history.',
} satisfies Record<Selection['kind'], string>;

/** What was selected is not there at the time that is shown. */
export const MissingSelection = ({ kind }: { kind: Selection['kind'] }) => (
  <PanelNote size="body">{GONE[kind]}</PanelNote>
);

interface QuietProps extends ComponentProps<'p'> {
  readonly size?: 'small' | 'lead' | 'body';
}

/** A sentence that explains or says that there is nothing. */
export const PanelNote = ({ size, children, ...props }: QuietProps) => (
  <p className={styles.quiet} data-size={size} {...props}>
    {withSubscripts(children)}
  </p>
);

interface TableProps extends ComponentProps<'table'> {
  readonly head: readonly ReactNode[];
}

/** What is known of several things, side by side. */
export const PanelTable = ({ head, className, children }: TableProps) => (
  <table className={cx(styles.table, className)}>
    <thead>
      <tr>
        {head.map((cell, i) => (
          <th key={i} scope="col">
            {cell}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>{children}</tbody>
  </table>
);

/** A line of text that can be pressed. */
export const LineButton = ({ className, ...props }: ComponentProps<'button'>) => (
  <button type="button" className={cx(styles.lineButton, className)} {...props} />
);

interface MomentProps extends ComponentProps<'button'> {
  readonly clock: string;
  readonly mark: SentenceMark;
}

/** A line that leads to a moment: when it was, and what happened. */
export const MomentButton = ({ clock, mark, className, children, ...props }: MomentProps) => (
  <LineButton className={cx(styles.moment, className)} {...props}>
    <span>{clock}</span>
    <EventMarker mark={mark} />
    <span>{children}</span>
  </LineButton>
);
