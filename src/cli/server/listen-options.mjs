// Parses the web server's options.
// This file uses the default export of node:util. A named import of `parseArgs` would crash an old Node before the
// caller could report that the version is too old.
import util from 'node:util';

const MIN_KEY_LENGTH = 12;
const MAX_KEY_LENGTH = 200;

/**
 * @typedef {object} ListenOptions
 * @property {string | true | undefined} host true for all interfaces
 * @property {number | undefined} port
 * @property {boolean} isClassroom
 * @property {boolean} trustsProxy
 */

/**
 * Whether the arguments are the web server's options instead of a command.
 * @param {readonly string[]} args
 */
export const asksForWebServer = (args) =>
  /^--(host|port|classroom|trust-proxy)(=|$)/.test(args[0] ?? '') && !args.some((arg) => /^(-h|--help)$/.test(arg));

/**
 * Throws an error with a message for the user if the arguments are invalid.
 * @param {readonly string[]} originalArgs
 * @returns {ListenOptions}
 */
export function readListenOptions(originalArgs) {
  const args = [...originalArgs];
  // `--host` without a value means all interfaces.
  const bareHostIndex = args.findIndex((arg, i) => arg === '--host' && !/^[^-]/.test(args[i + 1] ?? ''));
  if (bareHostIndex >= 0) args[bareHostIndex] = '--host=';
  const { tokens } = util.parseArgs({
    args,
    options: { host: { type: 'string' }, port: { type: 'string' } },
    strict: false,
    tokens: true,
  });
  /** @type {ListenOptions} */
  const options = { host: undefined, port: undefined, isClassroom: false, trustsProxy: false };
  for (const token of tokens) {
    if (token.kind === 'option-terminator') continue;
    const arg = args[token.index];
    if (token.kind === 'option' && token.name === 'host') options.host = token.value || true;
    else if (token.kind === 'option' && token.name === 'port') options.port = readPort(token.value ?? '');
    else if (arg === '--classroom') options.isClassroom = true;
    else if (arg === '--trust-proxy') options.trustsProxy = true;
    else
      throw new Error(`Unexpected argument “${arg}”. The options are --host, --port, --classroom and --trust-proxy.`);
  }
  if (options.trustsProxy && !options.isClassroom) throw new Error('--trust-proxy needs --classroom.');
  return options;
}

/**
 * Returns the instructor's secret key for live polls from the environment, if it is set. Throws an error for the user
 * if the key is invalid.
 * @param {Readonly<Record<string, string | undefined>>} variables
 */
export function readInstructorKey(variables) {
  const key = variables['RAFTARIUM_INSTRUCTOR_KEY']?.trim();
  if (key === undefined || (key.length >= MIN_KEY_LENGTH && key.length <= MAX_KEY_LENGTH)) return key;
  throw new Error(`RAFTARIUM_INSTRUCTOR_KEY must have ${MIN_KEY_LENGTH} to ${MAX_KEY_LENGTH} characters.`);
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
 * @param {readonly string[]} originalArgs
 * @param {Readonly<Record<string, string | undefined>>} variables
 */
export function restoreNpmArguments(originalArgs, variables) {
  const args = [...originalArgs];
  for (const { option, valuePattern } of [
    { option: 'port', valuePattern: /^\d+$/ },
    { option: 'host', valuePattern: /^[^-]*[^-\d]/ },
  ]) {
    const npmValue = variables[`npm_config_${option}`];
    if (!npmValue) continue;
    const valueIndex = args.findIndex((arg) => valuePattern.test(arg));
    const [detachedValue = ''] = npmValue === 'true' && valueIndex >= 0 ? args.splice(valueIndex, 1) : [];
    args.push(`--${option}=${npmValue === 'true' ? detachedValue : npmValue}`);
  }
  if (variables['npm_config_classroom']) args.push('--classroom');
  if (variables['npm_config_trust_proxy']) args.push('--trust-proxy');
  return args;
}
