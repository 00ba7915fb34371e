import styles from './CheckMark.module.css';

export const LINEARIZABILITY_STATUS = {
  checking: { holds: null, text: 'is being checked' },
  undecided: { holds: null, text: 'is undecided' },
  linearizable: { holds: true, text: 'holds' },
  notLinearizable: { holds: false, text: 'is violated' },
} as const;

const QUESTION_MARK = 'M7 7.5c0-4 6-4 6 0c0 2-3 2-3 4.5M10 13.8v2';

/** A box with a check mark, a cross if `holds` is false, or a question mark if it is null. */
export const CheckMark = ({ holds }: { holds: boolean | null }) => (
  <svg className={styles.tick} data-holds={holds} width="20" height="20" viewBox="0 0 20 20" aria-hidden>
    <rect x="0.75" y="0.75" width="18.5" height="18.5" rx="4" />
    <path d={holds === null ? QUESTION_MARK : holds ? 'M5.5 10.5l3 3 6-7.5' : 'M6 6l8 8M14 6l-8 8'} />
  </svg>
);
