// Parses the web server's options: --host [ADDRESS] and --port NUMBER.
// This file uses the default export of node:util. A named import of `parseArgs` would crash an old Node before the
// caller could report that the version is too old.
import util from 'node:util';

/**
 * `host` is true to listen on all interfaces, and undefined to listen only on localhost.
 * Throws an error with a message for the user if the arguments are invalid.
 * @param {readonly string[]} given
 * @returns {{ host: string | true | undefined, port: number }}
 */
export function readListenOptions(given) {
  const args = [...given];
  // `--host` without a value means all interfaces.
  const bareHost = args.findIndex((arg, i) => arg === '--host' && !/^[^-]/.test(args[i + 1] ?? ''));
  if (bareHost >= 0) args[bareHost] = '--host=';
  const { tokens } = util.parseArgs({
    args,
    options: { host: { type: 'string' }, port: { type: 'string' } },
    strict: false,
    tokens: true,
  });
  /** @type {{ host: string | true | undefined, port: number }} */
  const listenOptions = { host: undefined, port: 5173 };
  for (const token of tokens) {
    if (token.kind === 'option-terminator') continue;
    if (token.kind === 'option' && token.name === 'host') listenOptions.host = token.value || true;
    else if (token.kind === 'option' && token.name === 'port') listenOptions.port = readPort(token.value ?? '');
    else throw new Error(`Unexpected argument “${args[token.index]}”. The options are --host and --port.`);
  }
  return listenOptions;
}

/** @param {string} text */
function readPort(text) {
  const port = Number(text);
  if (Number.isInteger(port) && port >= 1 && port <= 65535) return port;
  throw new Error(`--port must be a whole number from 1 to 65535${text === '' ? '' : `, not “${text}”`}.`);
}

/**
 * Reconstructs the arguments that the user typed. PowerShell removes the `--` from `npm start -- --host 0.0.0.0`, so
 * npm treats `--host` as its own option: it sets `npm_config_host` and passes only `0.0.0.0` to the script.
 * @param {readonly string[]} given
 * @param {Readonly<Record<string, string | undefined>>} variables
 */
export function restoreNpmArguments(given, variables) {
  const args = [...given];
  for (const { option, value } of [
    { option: 'port', value: /^\d+$/ },
    { option: 'host', value: /^[^-]*[^-\d]/ },
  ]) {
    const npmValue = variables[`npm_config_${option}`];
    if (!npmValue) continue;
    const valueIndex = args.findIndex((arg) => value.test(arg));
    const [detachedValue = ''] = npmValue === 'true' && valueIndex >= 0 ? args.splice(valueIndex, 1) : [];
    args.push(`--${option}=${npmValue === 'true' ? detachedValue : npmValue}`);
  }
  return args;
}
