// npm start: from a fresh clone to a running page.
import { errorLine } from '../cli/escape-controls.mjs';
import { install, requireNode, root } from './setup/install.mjs';
import { restoreNpmArguments, readListenOptions } from '../cli/server/listen-options.mjs';

requireNode();
const { host, port } = readArguments();
install();

const { createServer } = await import('vite');
try {
  const server = await createServer({
    root,
    // A port that is taken is named in a line of its own, and the next free one serves.
    server: { port, ...(host !== undefined && { host }) },
  });
  await server.listen();
  server.printUrls();
  console.log('\n  Open the address in a browser. Ctrl+C stops.');
  if (host === undefined) console.log('  `npm start -- --host` lets other devices in your network open it, too.');
} catch (error) {
  console.error(`The page cannot be served: ${errorLine(error)}`);
  process.exit(1);
}

function readArguments() {
  try {
    return readListenOptions(restoreNpmArguments(process.argv.slice(2), process.env));
  } catch (error) {
    console.error(errorLine(error));
    console.error('Use: npm start [-- [--host [ADDRESS]] [--port NUMBER]]');
    process.exit(2);
  }
}
