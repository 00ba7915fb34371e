/** Reduces the many ways to word a question for the model checker to one. It drops only words that add no meaning. */

/** Each line has a word that the grammar uses, followed by its synonyms and inflections. */
const SYNONYMS: readonly string[] = [
  'be is are being been',
  'get gets getting',
  'become becomes becoming',
  'have has having',
  'win wins winning',
  'lead leads leading',
  'vote votes voting',
  'lose loses losing',
  'commit commits committing',
  'committed commited comitted',
  'apply applies applying',
  'read reads reading',
  'break breaks breaking violate violates violating',
  'broken violated',
  'crash crashes crashing',
  'restart restarts restarting',
  'start starts starting',
  'happen happens happening occur occurs occurring',
  'overwrite overwrites overwriting replace replaces delete deletes remove removes truncate truncates discard discards',
  'overwritten replaced deleted removed truncated discarded erased',
  'stale old outdated',
  'server servers node nodes peer replica machine',
  'entry entries',
  'leader leaders',
  'election elections',
  'property properties',
  'client clients',
  'value values',
];
const BASE_FORMS: ReadonlyMap<string, string> = new Map(
  SYNONYMS.map((line) => line.split(' ')).flatMap((words) => words.map((word) => [word, words[0]!] as const)),
);
const NUMBER_WORDS: readonly string[] = 'one two three four five six seven eight nine ten'.split(' ');

/** Applied in order, after the words have been joined with single spaces. */
const REWRITES: readonly (readonly [RegExp, string])[] = [
  [/^(?:be it|it be) (?:still |ever )?possible for (.+?) to /, '$1 '],
  [/^(?:be it|it be) (?:still |ever )?possible (?:that|to|for) /, ''],
  [/^be there (?:a|any) run (?:in which|where) /, ''],
  [/^(?:(?:can|could) )?(?:it (?:still |ever )?happen )?that /, ''],
  [/\b(?:can|could|may|might|be able to|still|ever|eventually|possibly|actually|please)\b(?!')/g, ''],
  [/\blog entry\b/g, 'entry'],
  [/\b(?:an|any|some) entry (?:at|with) index\b/g, 'index'],
  [/\bentry (?:at |with )?index\b/g, 'entry'],
  [/\bserver (?:number )?s?(\d+)\b|\b[sn] ?(\d+)\b/g, 's$1$2'],
  [/\b(?:any server|some server|anyone|anybody|someone|somebody)\b/g, 'server'],
  // Remove articles, except in "server A", where the letter is a name.
  [/(?<!^server | server )\b(?:a|an|the)\b|\b(?:an|the)\b/g, ''],
  [/\bhave be\b/g, 'be'],
  [/\b2 leader\b/g, 'two leader'],
];

export function normalize(text: string): string {
  const words = wordsIn(text).map((word) => BASE_FORMS.get(word) ?? word);
  const wordsWithDigits = words.map((word, i) =>
    NUMBER_WORDS.includes(word) && /^(?:server|entry|index|term)$/.test(words[i - 1] ?? '')
      ? String(NUMBER_WORDS.indexOf(word) + 1)
      : word,
  );
  return REWRITES.reduce(
    (rewrittenText, [pattern, replacement]) => rewrittenText.replace(pattern, replacement).replace(/ +/g, ' ').trim(),
    wordsWithDigits.join(' '),
  );
}

/** Symbols such as "!", ">" and a minus sign stay as words of their own, so that a question with one is rejected. */
function wordsIn(text: string): readonly string[] {
  const spacedText = text
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .replace(/[‘’]/g, "'")
    .replace(/^[\s"“”'`]+|[\s"“”'`?.!]+$/g, '')
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .replace(/(?<=\p{L})[-_](?=\p{L})|[,()]|#(?=\d)/gu, ' ')
    .replace(/\b(server|node|entry|index|term)[-_]?(?=\d)/g, '$1 ')
    .replace(/(?<![\d.])0+(?=\d)/g, '');
  return spacedText.match(/[\p{L}\d']+|\S/gu) ?? [];
}
