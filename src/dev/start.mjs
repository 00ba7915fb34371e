// `npm start` installs missing packages and starts the development server, so it works in a fresh clone.
import { errorLine } from '../cli/escape-controls.mjs';
import { installMissingPackages, requireSupportedNode, repositoryRoot } from './setup/install.mjs';
import { restoreNpmArguments, readListenOptions } from '../cli/server/listen-options.mjs';

requireSupportedNode();
const { host, port } = readArguments();
installMissingPackages();

const { createServer } = await import('vite');
try {
  const server = await createServer({
    root: repositoryRoot,
    // If the port is in use, Vite says so and uses the next free one.
    server: { port, ...(host !== undefined && { host }) },
  });
  await server.listen();
  server.printUrls();
  console.log('\n  Open the URL in a browser. Press Ctrl+C to stop the server.');
  if (host === undefined) console.log('  To let other devices on your network connect, run `npm start -- --host`.');
} catch (error) {
  console.error(`Could not start the development server: ${errorLine(error)}`);
  process.exit(1);
}

function readArguments() {
  try {
    return readListenOptions(restoreNpmArguments(process.argv.slice(2), process.env));
  } catch (error) {
    console.error(errorLine(error));
    console.error('Usage: npm start [-- [--host [ADDRESS]] [--port NUMBER]]');
    process.exit(2);
  }
}
