// Runs the live poll server (`--classroom`) from a checkout. It serves the production build, which is much smaller
// than the development server's modules. The build is kept, so that a restart during a lecture takes no time.
import { pathToFileURL } from 'node:url';
import { errorLine } from '../cli/escape-controls.mjs';
import { readInstructorKey, readListenOptions } from '../cli/server/listen-options.mjs';
import { modifiedTime, newestSourceTime, SITE_SOURCES } from './build/source-times.mjs';
import { installMissingPackages, repositoryRoot } from './setup/install.mjs';

const buildFolder = `${repositoryRoot}/node_modules/.cache/raftarium-classroom`;
const distFolder = `${buildFolder}/package/dist`;

/** @param {readonly string[]} args the web server's options */
export async function serveClassroom(args) {
  try {
    // Report mistakes before the build, which takes a while.
    readListenOptions(args);
    readInstructorKey(process.env);
  } catch (error) {
    console.error(errorLine(error));
    process.exit(2);
  }
  if (newestSourceTime(SITE_SOURCES) > modifiedTime(`${distFolder}/page/sw.js`)) {
    installMissingPackages();
    console.log('Building Raftarium. The next start will be faster.\n');
    const { buildPackage } = await import('./package/build.mjs');
    await buildPackage(buildFolder);
  }
  process.argv.splice(2, Infinity, ...args);
  await import(pathToFileURL(`${distFolder}/raftarium.js`).href);
}
