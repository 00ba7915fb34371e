#!/usr/bin/env node
/** The entry point of `npx raftarium`. It runs a command, or serves the web app if there is none. */
import { fileURLToPath } from 'node:url';
import { errorLine } from './escape-controls.mjs';
import { readListenOptions } from './server/listen-options.mjs';
import { serveFolder } from './server/static-server.ts';

const args = process.argv.slice(2);
if (args.every((arg, i) => isListenOption(arg) || isListenOption(args[i - 1]))) await servePage();
else {
  // Resolve paths from the current directory. When another package's npm script calls this command, npm sets `INIT_CWD`
  // to the directory where npm was started, but the script's paths are relative to its own package.
  process.env['INIT_CWD'] = process.cwd();
  await import('./main.ts');
}

function isListenOption(arg = ''): boolean {
  return /^--(host|port)(=|$)/.test(arg);
}

function readArguments(): ReturnType<typeof readListenOptions> {
  try {
    return readListenOptions(args);
  } catch (error) {
    console.error(errorLine(error));
    return process.exit(2);
  }
}

async function servePage(): Promise<void> {
  const listenOptions = readArguments();
  try {
    const { addresses } = await serveFolder(fileURLToPath(new URL('./page', import.meta.url)), listenOptions);
    for (const address of addresses) console.log(address);
    console.log('\nOpen the URL in a browser. Press Ctrl+C to stop the server.');
    if (listenOptions.host === undefined)
      console.log('To allow access from other devices on your network, run `npx raftarium --host`.');
  } catch (error) {
    console.error(`Cannot start the web server: ${errorLine(error)}`);
    process.exitCode = 1;
  }
}
