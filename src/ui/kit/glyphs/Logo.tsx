/** The Raftarium logo: a rhombus with a horizontal bar, modeled on a railway signal. */
export function Logo() {
  return (
    <svg width="24" height="24" viewBox="0 0 26 26" aria-hidden="true">
      <path d="M13 1.5L24.5 13 13 24.5 1.5 13z" fill="none" stroke="currentColor" strokeWidth="2.2" />
      <path d="M4 13h18" stroke="currentColor" strokeWidth="5" />
    </svg>
  );
}
