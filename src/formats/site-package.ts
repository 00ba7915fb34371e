/**
 * Raftarium is not published to a registry. Instead, a built site contains its own npm package, and the npm and npx
 * commands shown to users name that package by its URL.
 */

/**
 * The file in a built site that gives the file name of the site's package. The page can't contain that name, because
 * the package is built afterward and contains the page.
 */
export const PACKAGE_POINTER_FILE = 'cli.json';

export interface PackagePointer {
  /** The file name of the package, which is in the same folder. */
  readonly package: string;
}

/** npm 12 downloads a package from a URL only with this option. Older versions accept it too. */
const ALLOW_URL_OPTION = '--allow-remote=root';

export const npxCommand = (packageUrl: string): string => `npx ${ALLOW_URL_OPTION} ${shellWord(packageUrl)}`;

export const installCommand = (packageUrl: string): string =>
  `npm install -g ${ALLOW_URL_OPTION} ${shellWord(packageUrl)}`;

/**
 * Writes a normalized URL so that sh, zsh, PowerShell and cmd all read it as one word. No kind of quotes protects `$`
 * and `&` in all of them, so the path is percent-encoded instead. Only the brackets of an IPv6 address need quotes.
 */
function shellWord(url: string): string {
  const pathStart = url.indexOf('/', url.indexOf('//') + 2);
  const origin = url.slice(0, pathStart);
  const path = url
    .slice(pathStart)
    .replaceAll(/[^\w./%~-]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
  return origin.includes('[') ? `"${origin}${path}"` : origin + path;
}
