import { PageLink } from '../../components/page/PageLink.tsx';
import { pageText } from '../../components/page/text.ts';
import { icons } from '../../kit/controls/index.ts';
import { useStore } from '../../store/index.ts';
import styles from './BottomNavigation.module.css';
import { NAVIGATION_PAGES, navigationLinkProps, selectCurrentItem } from './navigation-items.ts';
import { appBarText } from './text.ts';

const PAGE_ICONS = {
  run: <icons.Pentagon />,
  learn: <icons.Book />,
  practice: <icons.CheckCircle />,
  teach: <icons.Screen />,
};

/** The links to the main pages on a phone. */
export function BottomNavigation() {
  const currentItem = useStore(selectCurrentItem);
  return (
    <nav className={styles.navigation} aria-label={appBarText.navigation}>
      {NAVIGATION_PAGES.map((page) => (
        <PageLink key={page} {...navigationLinkProps(page, currentItem)}>
          {PAGE_ICONS[page]}
          {pageText.names[page]}
        </PageLink>
      ))}
    </nav>
  );
}
