/**
 * The command line without the web server. `bin.ts` imports this file, and `npm run raftarium` bundles and runs it.
 */
import { runCli } from './cli.ts';
import { processTerminal } from './terminal.ts';

for (const stream of [process.stdout, process.stderr]) {
  stream.on('error', ({ code, message }: NodeJS.ErrnoException) => {
    // The reader closed the pipe, as `head` does.
    if (code === 'EPIPE') process.exit(0);
    if (stream === process.stdout) process.stderr.write(`Cannot write the output: ${message}\n`);
    process.exit(2);
  });
}

process.exitCode = await runCli(process.argv.slice(2), processTerminal());
