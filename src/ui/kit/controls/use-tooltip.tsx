import { useEffect, useRef, useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import { lazyComponent } from '../lazy-component.tsx';

const LazyTooltip = lazyComponent(async () => (await import('./Tooltip.tsx')).Tip);

/** Milliseconds for which a pointer rests before it is told more, and in which it may cross from a control to its tip. */
const HOVER_DELAY = 600;
const CROSSING = 150;

/**
 * What a control is called, beside it while a pointer rests on it or after Tab has led to it; a press, Esc, or leaving
 * takes it away. For the eye alone: the control itself has the name. `''` = nothing to tell. Put `handlers` on the
 * control and `tip` beside it.
 */
export function useTooltip(text: string): { readonly handlers: TooltipHandlers; readonly tip: ReactNode } {
  const [anchor, setAnchor] = useState<Element | null>(null);
  const timer = useRef(0);
  useEffect(() => () => clearTimeout(timer.current), []);

  const turn = (to: Element | null, after: number) => {
    clearTimeout(timer.current);
    timer.current = window.setTimeout(() => setAnchor(to), after);
  };
  const hide = () => turn(null, 0);
  const handlers: TooltipHandlers = {
    onPointerEnter: (event) => event.pointerType !== 'touch' && turn(event.currentTarget, HOVER_DELAY),
    onPointerLeave: () => turn(null, CROSSING),
    onPointerDown: hide,
    onKeyUp: (event) => event.key === 'Tab' && turn(event.currentTarget, 0),
    onBlur: hide,
  };
  const tip = anchor && text !== '' && (
    <LazyTooltip
      anchor={anchor}
      text={text}
      onPointerEnter={() => turn(anchor, 0)}
      onPointerLeave={hide}
      onClose={hide}
    />
  );
  return { handlers, tip };
}

interface TooltipHandlers {
  readonly onPointerEnter: (event: PointerEvent) => void;
  readonly onPointerLeave: () => void;
  readonly onPointerDown: () => void;
  readonly onKeyUp: (event: KeyboardEvent) => void;
  readonly onBlur: () => void;
}
