// npm runs this before `npm test` and `npm run test:extended`, so that both work in a fresh clone.
import { installMissingPackages, requireSupportedNode } from './setup/install.mjs';

requireSupportedNode();
installMissingPackages();
