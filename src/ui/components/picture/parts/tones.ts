import styles from './parts.module.css';

/**
 * The color of a text or a mark. `ink` is that of ordinary text. Inside a `TermColor`, `term` is the term's color and
 * `onTerm` is legible on the term's fill. `inverse` is legible on a fill of ink, danger or safe.
 */
export type Tone = 'ink' | 'muted' | 'danger' | 'safe' | 'term' | 'onTerm' | 'inverse';

export const TONE_CLASSES: Readonly<Record<Tone, string | undefined>> = {
  ink: styles.ink,
  muted: styles.muted,
  danger: styles.danger,
  safe: styles.safe,
  term: styles.term,
  onTerm: styles.onTerm,
  inverse: styles.inverse,
};

/** A message has the color of its term. A client's messages have no term, so they have the color of text. */
export const toneOfMessage = ({ client }: { readonly client?: number | undefined }): Tone =>
  client === undefined ? 'term' : 'ink';
