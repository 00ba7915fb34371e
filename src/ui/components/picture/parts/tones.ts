import styles from './parts.module.css';

/**
 * The color of a text or a symbol in a picture. `ink` is the color of ordinary text. Each Raft term has a color: inside
 * a `TermColor` component, `term` is that color, and `onTerm` is legible on top of it. `inverse` is legible on top of
 * `ink`, `danger` or `safe`.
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
