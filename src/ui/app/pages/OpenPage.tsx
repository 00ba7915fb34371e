import { lazyComponent } from '../../kit/lazy-component.tsx';
import { Notices } from '../frame/Notices.tsx';
import { usePageShortcuts } from '../keyboard/use-keyboard.ts';
import styles from './OpenPage.module.css';
import type { OtherPage } from './PageContent.tsx';

/**
 * `PageContent` chooses the component for a page. Like the pages, it loads on demand, because the build adds the names
 * of all the pages' files to it, which makes it large.
 */
export const PageContent = lazyComponent(async () => (await import('./PageContent.tsx')).PageContent);

/** Shows any page but the Playground, with the notices and the keyboard shortcuts that all pages share. */
export function OpenPage({ page }: { readonly page: OtherPage }) {
  usePageShortcuts();
  return (
    <div className={styles.page}>
      <PageContent page={page} />
      <Notices />
    </div>
  );
}
