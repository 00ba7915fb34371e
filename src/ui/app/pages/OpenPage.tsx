import { type State, useStore } from '../../store/index.ts';
import { Notices } from '../frame/Notices.tsx';
import { usePageShortcuts } from '../keyboard/use-keyboard.ts';
import styles from './OpenPage.module.css';
import { pages } from './registry.ts';

/** Shows any page but the Playground, with the notices and the keyboard shortcuts that all pages share. */
export function OpenPage({ page }: { readonly page: Exclude<State['page'], 'run'> }) {
  usePageShortcuts();
  // Pages read the current run and use its worker, so they wait for it.
  const isLoading = useStore((state) => state.phase === 'loading');
  const pageLinkCount = useStore((state) => state.pageLinkCount);
  const PageContent = pages[page];
  return (
    <div className={styles.page}>
      {!isLoading && <PageContent key={pageLinkCount} />}
      <Notices />
    </div>
  );
}
