// What `npm test -- ...` asks for.

/** Every step, in the order in which they are told. */
export const STEPS = /** @type {const} */ (['format', 'lint', 'types', 'unit', 'build', 'e2e']);

/** @typedef {(typeof STEPS)[number]} StepName */

/**
 * @typedef {object} Wanted
 * @property {readonly StepName[]} steps
 * @property {readonly string[]} words parts of a path or of a title, or `file:line`; none: every test
 * @property {string} since the commit since which something has changed; '': all that there is
 * @property {number} times how often more than every day random tests try something
 */

/** Random tests of the long form try so many times as much. */
const LONG = 50;

/**
 * @param {readonly string[]} args
 * @returns {Wanted | { readonly problem: string }}
 */
export function readWanted(args) {
  const options = args.filter((arg) => arg.startsWith('-'));
  const others = args.filter((arg) => !arg.startsWith('-'));
  // The browser tests look at the build.
  const steps = STEPS.filter((name) => others.includes(name) || (name === 'build' && others.includes('e2e')));
  const words = others.filter((arg) => !(/** @type {readonly string[]} */ (STEPS).includes(arg)));
  let since = '';
  let times = 1;
  for (const option of options) {
    const [name, value] = option.split(/=(.*)/s);
    if (name === '--changed') since = value || 'HEAD';
    else if (name === '--long' && value === undefined) times = LONG;
    else return { problem: `${option} is unknown. There are --changed, --changed=<commit> and --long.` };
  }
  if (since !== '' && words.length > 0)
    return { problem: `Ask for what has changed or for '${words[0]}', not for both.` };
  return { steps: steps.length > 0 ? steps : stepsFor(words, times), words, since, times };
}

/**
 * A word is about tests, and the long form about those that are random.
 * @param {readonly string[]} words
 * @param {number} times
 * @returns {readonly StepName[]}
 */
function stepsFor(words, times) {
  if (times > 1) return ['unit'];
  return words.length > 0 ? ['unit', 'build', 'e2e'] : STEPS;
}
