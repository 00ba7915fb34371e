/** The help text of the `--options` flag, derived from the options table. */
import { OPTION_IDS, PRESETS } from '../sim/settings/options.ts';
import { formatList } from '../sim/util/english.ts';

const FLAG = '  --options A,B     ';

/** The flag's lines, at most `width` characters each: `before`, the options and presets, then `after`. */
export function optionsFlagHelp(width: number, before: string, after = ''): string {
  const presetList = formatList(
    PRESETS.map(({ id }) => id),
    'or',
  );
  const lines: string[] = [];
  let line = FLAG;
  for (const word of `${before}: ${OPTION_IDS.join(', ')}, or all of ${presetList}${after}`.split(' ')) {
    if (line.length + 1 + word.length > width) {
      lines.push(line);
      line = ' '.repeat(FLAG.length);
    }
    line += ` ${word}`;
  }
  return [...lines, line].join('\n');
}
