/** A source that imports style sheets, and the sheets: paths from the top folder. */
interface Text {
  readonly path: string;
  readonly text: string;
}

/**
 * Classes that code names and no style sheet has, and those that a sheet has and no code names. A sheet that code looks up
 * by a value (`styles[kind]`) or hands on as a whole may have more than is named.
 */
export function findMismatchedClasses(sources: readonly Text[], sheets: readonly Text[]): string[] {
  const named = new Map(sheets.map(({ path }) => [path, new Set<string>()]));
  const whole = new Set<string>();
  const missing = sources.flatMap(({ path, text }) =>
    [...text.matchAll(/import (\w+) from '([^']+\.module\.css)';/g)].flatMap(([line, name, specifier]) => {
      const sheet = new URL(specifier!, `file:///${path}`).pathname.slice(1);
      const rest = text.replace(line, '');
      const classes = [...rest.matchAll(new RegExp(`\\b${name}\\.(\\w+)`, 'g'))].map(([, one]) => one!);
      if (new RegExp(`(?<![./\\w])${name}\\b(?!\\.\\w)`).test(rest)) whole.add(sheet);
      for (const one of classes) named.get(sheet)?.add(one);
      const has = classesOf(sheets.find((other) => other.path === sheet)?.text ?? '');
      return classes.filter((one) => !has.has(one)).map((one) => `${path} names .${one}, which ${sheet} has not`);
    }),
  );
  const unused = sheets.flatMap(({ path, text }) =>
    whole.has(path)
      ? []
      : [...classesOf(text)].filter((one) => !named.get(path)!.has(one)).map((one) => `${path}: nobody uses .${one}`),
  );
  return [...new Set(missing), ...unused];
}

function classesOf(sheet: string): ReadonlySet<string> {
  const selectors = sheet.replace(/\/\*.*?\*\/|url\([^)]*\)|:global\([^)]*\)/gs, '');
  return new Set([...selectors.matchAll(/\.([a-zA-Z]\w*)/g)].map(([, name]) => name!));
}
