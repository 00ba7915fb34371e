import { type MouseEvent, type ReactNode, useEffect, useRef } from 'react';

interface Props {
  readonly label: string;
  readonly isBusy: boolean;
  /** Set for a board that opens in place of something higher. */
  readonly scrollsIntoView?: boolean;
  /** Reports whether the board reaches the middle of the window. */
  readonly onViewChange?: (isInView: boolean) => void;
  readonly children: ReactNode;
}

/** Keeps the focus in a board whose buttons come and go. It binds no keys, so they still scroll the page. */
export function BoardFrame({ label, isBusy, scrollsIntoView = false, onViewChange, children }: Props): ReactNode {
  const root = useRef<HTMLDivElement>(null);
  const hadFocus = useRef(false);
  const focus = (): void => root.current!.focus({ preventScroll: true });
  useEffect(() => {
    if (hadFocus.current && document.activeElement === document.body) focus();
  });
  useEffect(() => void (scrollsIntoView && root.current!.scrollIntoView()), [scrollsIntoView]);
  useEffect(() => {
    if (!onViewChange) return undefined;
    const observer = new IntersectionObserver((entries) => onViewChange(entries.at(-1)!.isIntersecting), {
      rootMargin: '-35% 0px',
    });
    observer.observe(root.current!);
    return () => observer.disconnect();
  }, [onViewChange]);
  return (
    <div
      ref={root}
      className="board frame"
      role="group"
      aria-label={label}
      aria-busy={isBusy}
      tabIndex={-1}
      onFocus={() => (hadFocus.current = true)}
      onBlur={({ target }) =>
        queueMicrotask(
          () => (hadFocus.current &&= !target.isConnected || root.current!.contains(document.activeElement)),
        )
      }
      // After a click, Space must scroll instead of pressing that button again.
      onClick={({ detail }: MouseEvent) => detail > 0 && getSelection()!.isCollapsed && focus()}
    >
      {children}
    </div>
  );
}
