import { useState } from 'react';
import { isMac } from '../components/sharing/useCopy.ts';
import { SearchDialog } from '../views/search/Search.tsx';
import { searchableActions } from './acts.ts';

/** The search, and what the page as it stands has to do. */
export function SearchWithActions({ onClose }: { readonly onClose: () => void }) {
  const [here] = useState(() => searchableActions(isMac()));
  return <SearchDialog acts={here} onClose={onClose} />;
}
