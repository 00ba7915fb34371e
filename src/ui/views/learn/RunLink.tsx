import type { ComponentProps, MouseEvent } from 'react';

interface Props extends Omit<ComponentProps<'a'>, 'href' | 'onClick'> {
  /** The part of the URL after "#". */
  readonly fragment: string;
  readonly onOpen: () => void;
}

/** A link to a lesson or a scenario. A plain click calls `onOpen`, and other clicks are left to the browser. */
export function RunLink({ fragment, onOpen, ...attributes }: Props) {
  const onClick = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    onOpen();
  };
  return <a {...attributes} href={`#${fragment}`} onClick={onClick} />;
}
