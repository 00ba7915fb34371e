import { useSyncExternalStore } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import { joinText } from './text.ts';

/** The margin below the last option, in pixels. */
const BOTTOM_MARGIN = 24;

function watchScrolling(onChange: () => void): () => void {
  const listeners = new AbortController();
  for (const type of ['scroll', 'resize']) addEventListener(type, onChange, { signal: listeners.signal });
  return () => listeners.abort();
}

const pageHeight = (): number => document.documentElement.scrollHeight;

/** Appears while a tall picture pushes options off the screen. An open question's options are at the end of the page. */
export function MoreOptionsButton() {
  const hasHiddenOptions = useSyncExternalStore(
    watchScrolling,
    () => scrollY + innerHeight < pageHeight() - BOTTOM_MARGIN,
  );
  return (
    hasHiddenOptions && (
      <Button onClick={() => scrollTo(0, pageHeight())}>
        {joinText.moreOptions}
        <icons.ChevronDown />
      </Button>
    )
  );
}
