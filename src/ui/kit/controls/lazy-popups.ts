/** Menus and popups load when the first one opens: their library is large, and the first render doesn't need it. */
import { lazyComponent } from '../lazy-component.tsx';

export const LazyMenu = lazyComponent(async () => (await import('./Menu.tsx')).Menu);
export const LazyPopup = lazyComponent(async () => (await import('./Popup.tsx')).Popup);
