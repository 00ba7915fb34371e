/** `first-screen.ts` bundles and runs this file. */
import { renderToStaticMarkup } from 'react-dom/server.edge';
import { FirstScreen } from '../../ui/app/first-screen/FirstScreen.tsx';

export const markup: string = renderToStaticMarkup(<FirstScreen />);
