/** The help text of the `--options` flag, derived from the options table. */
import { standardName } from '../formats/former-names.ts';
import { OPTION_IDS, PRESETS } from '../sim/settings/options.ts';
import { formatList } from '../sim/util/english.ts';

const FLAG = '  --options <list>     ';

/** Returns `description` followed by the valid options and presets, wrapped to `width` characters. */
export function optionsFlagHelp(width: number, description: string): string {
  const presetList = formatList(
    PRESETS.map(({ id }) => id),
    'or',
  );
  const lines: string[] = [];
  let line = FLAG;
  for (const word of `${description} Valid values: ${OPTION_IDS.map(standardName).join(', ')}, or a preset (${presetList}).`.split(
    ' ',
  )) {
    if (line.length + 1 + word.length > width) {
      lines.push(line);
      line = ' '.repeat(FLAG.length);
    }
    line += ` ${word}`;
  }
  return [...lines, line].join('\n');
}
