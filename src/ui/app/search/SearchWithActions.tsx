import { useState } from 'react';
import { isMac } from '../../hooks/use-copy.ts';
import { SearchDialog } from '../../views/search/SearchDialog.tsx';
import { searchableActions } from './searchable-actions.ts';

/** The search, and what the page as it stands has to do. */
export function SearchWithActions({ onClose }: { readonly onClose: () => void }) {
  const [here] = useState(() => searchableActions(isMac()));
  return <SearchDialog acts={here} onClose={onClose} />;
}
