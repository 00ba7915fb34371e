// Where a page is served: --host [ADDRESS] and --port NUMBER.
// By its default export: a Node too old to have parseArgs must get as far as the sentence that says so.
import util from 'node:util';

/**
 * `host` is true for every address of this machine, undefined for this machine alone.
 * Throws with a sentence that says what is wrong.
 * @param {readonly string[]} given
 * @returns {{ host: string | true | undefined, port: number }}
 */
export function readListenOptions(given) {
  const args = [...given];
  // `--host` alone means every address of this machine.
  const bareHost = args.findIndex((arg, i) => arg === '--host' && !/^[^-]/.test(args[i + 1] ?? ''));
  if (bareHost >= 0) args[bareHost] = '--host=';
  const { tokens } = util.parseArgs({
    args,
    options: { host: { type: 'string' }, port: { type: 'string' } },
    strict: false,
    tokens: true,
  });
  /** @type {{ host: string | true | undefined, port: number }} */
  const place = { host: undefined, port: 5173 };
  for (const token of tokens) {
    if (token.kind === 'option-terminator') continue;
    if (token.kind === 'option' && token.name === 'host') place.host = token.value || true;
    else if (token.kind === 'option' && token.name === 'port') place.port = readPort(token.value ?? '');
    else throw new Error(`Unexpected argument “${args[token.index]}”. The options are --host and --port.`);
  }
  return place;
}

/** @param {string} text */
function readPort(text) {
  const port = Number(text);
  if (Number.isInteger(port) && port >= 1 && port <= 65535) return port;
  throw new Error(`--port must be a whole number from 1 to 65535${text === '' ? '' : `, not “${text}”`}.`);
}

/**
 * The arguments as they were typed. PowerShell takes the `--` out of `npm start -- --host 0.0.0.0`, and npm keeps the
 * option for itself: it is a variable then, and what stood behind it stands alone.
 * @param {readonly string[]} given
 * @param {Readonly<Record<string, string | undefined>>} variables
 */
export function restoreNpmArguments(given, variables) {
  const args = [...given];
  for (const { option, value } of [
    { option: 'port', value: /^\d+$/ },
    { option: 'host', value: /^[^-]*[^-\d]/ },
  ]) {
    const kept = variables[`npm_config_${option}`];
    if (!kept) continue;
    const alone = args.findIndex((arg) => value.test(arg));
    const [behind = ''] = kept === 'true' && alone >= 0 ? args.splice(alone, 1) : [];
    args.push(`--${option}=${kept === 'true' ? behind : kept}`);
  }
  return args;
}
