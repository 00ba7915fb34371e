// npm runs this before `npm test` and `npm run test:extended`, so that both work in a fresh clone.
import { install, requireNode } from './setup/install.mjs';

requireNode();
install();
