/**
 * Menus, popups and tips, fetched when the first of them opens: the library behind them is large, and the first picture
 * needs none.
 */
import { type ComponentProps, lazy, Suspense } from 'react';
import type { Menu } from './Menu.tsx';
import type { Popup } from './Popup.tsx';

const loadMenu = () => import('./Menu.tsx').then((module) => ({ default: module.Menu }));
const FetchedMenu = lazy(loadMenu);
const FetchedPopup = lazy(() => import('./Popup.tsx').then((module) => ({ default: module.Popup })));

export const LazyMenu = (props: ComponentProps<typeof Menu>) => (
  <Suspense>
    <FetchedMenu {...props} />
  </Suspense>
);

export const LazyPopup = (props: ComponentProps<typeof Popup>) => (
  <Suspense>
    <FetchedPopup {...props} />
  </Suspense>
);

/** Fetched ahead, the first menu is there before the next key. */
export const preloadMenu = loadMenu;
