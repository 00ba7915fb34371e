import { lazyComponent } from '../../kit/lazy-component.tsx';
import { Notices } from '../frame/Notices.tsx';
import { usePageShortcuts } from '../keyboard/use-keyboard.ts';
import styles from './OpenPage.module.css';
import type { OtherPage } from './PageContent.tsx';

/** The table of pages loads on demand too, because the build adds the names of all the files that each page needs. */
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
