import { createHash } from 'node:crypto';
import { readFiles } from '#cli/server/static-files.ts';
import { replaceFolder } from '#dev/build/site.ts';
import { BUILD_FOLDER } from './build-folder.ts';

/** These are three quarters of the site's bytes, and no test of an update opens one. */
const EMPTIED_FILES = /^(first-slides|lessons|manual)\/|\.tgz$/;

/**
 * Replaces the folder with another version of the site, as GitHub Pages does: every script and style sheet gets a new
 * name, and the old files are gone. The version is in the `data-version` attribute of `<html>`.
 */
export function deploy(folder: string, version: string, editCode = (code: string): string => code): void {
  const rename = (text: string): string => text.replaceAll(/(-[\w-]{8})(\.(js|css))\b/g, `$1${version}$2`);
  const files = new Map<string, string | Buffer>();
  for (const [path, builtContent] of readFiles(BUILD_FOLDER)) {
    const content = EMPTIED_FILES.test(path) ? '' : builtContent;
    const text = /\.(js|html)$/.test(path) && editCode(rename(String(content)));
    files.set(editCode(rename(path)), text ? text.replace('<html ', `<html data-version=${version} `) : content);
  }
  // The minified service worker lists each file as [path, hash], and the path of index.html is empty.
  const hashOf = (path: string): string =>
    createHash('sha256')
      .update(files.get(path || 'index.html')!)
      .digest('base64');
  const serviceWorker = String(files.get('sw.js'))
    .replaceAll(
      /(\[`([^`]*)`,`)([\w+/]+)(?=`\])/g,
      (_, start: string, path: string, hash: string) => start + hashOf(path).slice(0, hash.length),
    )
    .replace(/(?<=version:`)[0-9a-f]{16}/, version);
  files.set('sw.js', serviceWorker);

  replaceFolder(folder, files);
}
