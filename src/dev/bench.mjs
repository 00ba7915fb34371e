// `npm run bench [part ...]` runs the benchmarks and prints each result next to its reference and its target. A missed
// target is only reported. The exit code is 1 only if a part fails or times out.
import { spawnSync } from 'node:child_process';
import { installMissingPackages, requireSupportedNode } from './setup/install.mjs';

requireSupportedNode();
installMissingPackages();

const parts = {
  'engine-node': './bench/engine/engine-node.mjs',
  'engine-browser': './bench/engine/engine-browser.mjs',
  'history-node': './bench/history/history-node.mjs',
  'history-browser': './bench/history/history-browser.mjs',
  linearizability: './bench/linearizability/linearizability.mjs',
  search: './bench/model-checker/model-checker.mjs',
  logs: './bench/logs/logs.mjs',
  classroom: './bench/classroom/classroom.mjs',
  page: './bench/page/desktop.mjs',
  phone: './bench/page/phone.mjs',
  size: './bench/page/size.mjs',
};
const requestedParts = process.argv.slice(2);
const unknownParts = requestedParts.filter((name) => !(name in parts));
if (unknownParts.length > 0) {
  console.error(`Unknown benchmark: ${unknownParts.join(', ')}. Choose from: ${Object.keys(parts).join(', ')}.`);
  process.exit(1);
}
const cpuModel = spawnSync('sh', ['-c', "grep -m1 'model name' /proc/cpuinfo | cut -d: -f2"], { encoding: 'utf8' });
console.log(
  `Node ${process.version}, ${process.platform} ${process.arch}, ${cpuModel.stdout?.trim() || 'unknown CPU'}\n`,
);

for (const [name, file] of Object.entries(parts)) {
  if (requestedParts.length > 0 && !requestedParts.includes(name)) continue;
  const { title, measure } = await import(file);
  console.log(title);
  try {
    printTable(await measure());
  } catch (error) {
    console.error(`  The ${name} benchmark failed: ${error instanceof Error ? error.message : error}`);
    process.exitCode = 1;
  }
  console.log('');
}

/** @param {import('./bench/harness/row.d.ts').BenchRow[]} rows */
function printTable(rows) {
  const cells = rows.map(({ metric, value, reference, target, isTargetMet }) => [
    metric,
    value,
    reference ?? '',
    target ?? '',
    isTargetMet === undefined ? '' : isTargetMet ? 'yes' : 'NO',
  ]);
  const table = [['metric', 'measured', 'reference', 'target', 'met'], ...cells];
  const widths = table[0]?.map((_, column) => Math.max(...table.map((row) => (row[column] ?? '').length))) ?? [];
  for (const row of table)
    console.log(`  ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  ')}`.trimEnd());
}
