/** The page's one store. Views import `index.ts` instead. */
import { createAppStore } from './app-store.ts';
import { browserEnvironment } from './browser-environment.ts';

export const appStore = createAppStore(browserEnvironment);
