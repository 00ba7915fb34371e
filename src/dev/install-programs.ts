/** `.ci/run` runs this in the background, so that no test has to wait for a download. */
import { installMissingPrograms } from './testing/programs.ts';

installMissingPrograms();
