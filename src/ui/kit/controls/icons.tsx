/**
 * The wrapper for all icons, which are 16 px high and use the text color. Icons are hidden from screen readers, because
 * their controls have names.
 */
import type { ReactNode } from 'react';

function Icon({ width = 16, children }: { width?: number; children: ReactNode }) {
  return (
    <svg
      width={width}
      height="16"
      viewBox={`0 0 ${width} 16`}
      fill="none"
      stroke="currentColor"
      strokeWidth="2"
      aria-hidden="true"
    >
      {children}
    </svg>
  );
}

export const Play = () => (
  <Icon>
    <path d="M3 1.5v13l11-6.5z" fill="currentColor" stroke="none" />
  </Icon>
);
export const Pause = () => (
  <Icon>
    <path d="M5 2v12M11 2v12" strokeWidth="3.4" />
  </Icon>
);
export const StepForward = () => (
  <Icon width={18}>
    <path d="M15 2v12" />
    <path d="M3 2.5v11L12 8z" fill="currentColor" />
  </Icon>
);
export const StepBack = () => (
  <Icon width={18}>
    <path d="M3 2v12" />
    <path d="M15 2.5v11L6 8z" fill="currentColor" />
  </Icon>
);
/** A play arrow followed by the diamond that marks a key event. */
export const NextKeyEvent = () => (
  <Icon width={22}>
    <path d="M1.5 3v10L9 8z" fill="currentColor" strokeWidth="1.4" />
    <path d="M15.5 2.5L21 8l-5.5 5.5L10 8z" />
  </Icon>
);
export const ChevronDown = () => (
  <Icon width={12}>
    <path d="M1.5 5.5L6 10.5l4.5-5" />
  </Icon>
);
export const Undo = () => (
  <Icon>
    <path d="M5 2L2 5.5 5 9M2.5 5.5H10a4 4 0 010 8H6" strokeWidth="1.8" />
  </Icon>
);
export const Redo = () => (
  <Icon>
    <path d="M11 2l3 3.5L11 9M13.5 5.5H6a4 4 0 000 8h4" strokeWidth="1.8" />
  </Icon>
);
export const Cross = () => (
  <Icon>
    <path d="M3 3l10 10M13 3L3 13" />
  </Icon>
);
/** Three dots, for an overflow menu. The page's main menu uses `Hamburger`. */
export const Dots = () => (
  <Icon width={20}>
    <path d="M3 8h.01M10 8h.01M17 8h.01" strokeWidth="4" strokeLinecap="round" />
  </Icon>
);
export const Hamburger = () => (
  <Icon width={20}>
    <path d="M1 2.5h18M1 8h18M1 13.5h18" />
  </Icon>
);
export const ChevronLeft = () => (
  <Icon>
    <path d="M10 3L5 8l5 5" strokeWidth="2.2" />
  </Icon>
);
export const ChevronRight = () => (
  <Icon>
    <path d="M6 3l5 5-5 5" strokeWidth="2.2" />
  </Icon>
);
export const Search = () => (
  <Icon>
    <circle cx="6.5" cy="6.5" r="4.8" />
    <path d="M10.5 10.5l4.5 4.5" strokeWidth="2.4" />
  </Icon>
);
