// Measures the processor time and the peak memory of another Node process.

/** With these options, Node prints its resource usage as the last line of standard error. */
export const PRINT_USAGE_ON_EXIT = [
  '--import',
  `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))`,
];

/**
 * @param {string} stderr
 * @returns {NodeJS.ResourceUsage}
 */
export const readUsage = (stderr) => JSON.parse(stderr.trimEnd().split('\n').at(-1) ?? '');
