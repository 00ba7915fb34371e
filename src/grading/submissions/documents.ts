/** Opens submitted files, including zip archives and word processor documents, and extracts their text. */
import { unzipSync } from 'fflate';
import { looksLikeTrace } from '../../formats/trace/reader.ts';
import type { SubmittedFile } from '../types.ts';
import { linksIn, repairLinks } from './links.ts';
import { decodeEntities, decodeLeniently, stripMarkup } from './text.ts';

export interface SubmittedDocument {
  readonly path: string;
  /** `json` is a scenario, a trace or a run. The `text` of an `unreadable` document says what is wrong. */
  readonly kind: 'text' | 'json' | 'unreadable';
  readonly text: string;
  /** The title of an HTML page. */
  readonly title?: string;
}

const MB = 1_000_000;
const MAX_FILE_BYTES = 20 * MB;
/** The limits for an archive, and for a student's archive inside it. Deeper archives are not opened. */
const MAX_UNPACKED_BYTES = [500 * MB, 50 * MB];
const MAX_ARCHIVE_FILES = 10_000;

/** Files that operating systems and editors leave behind. */
export const isJunk = (path: string): boolean =>
  /(^|\/)(\.[^/.]|~\$|__MACOSX(\/|$)|(thumbs\.db|desktop\.ini)$)/i.test(path);

const unreadable = (path: string, text: string): SubmittedDocument => ({ path, kind: 'unreadable', text });
const tooLarge = (path: string): SubmittedDocument =>
  unreadable(path, `The file is too large. The limit is ${MAX_FILE_BYTES / MB} MB.`);

/** `budget` is shared with nested archives, so that they can't multiply the limit. */
export function openFile(
  { path, bytes }: SubmittedFile,
  depth = 0,
  budget = { bytes: 2 * MAX_UNPACKED_BYTES[0]! },
): SubmittedDocument[] {
  if (/\.(xlsx?|ods|numbers)$/i.test(path) && /^(PK|ÐÏ)/.test(String.fromCharCode(...bytes.subarray(0, 2))))
    return [unreadable(path, 'Save this spreadsheet as CSV, and grade that file.')];
  const isArchive = /\.zip$/i.test(path);
  if (!isArchive && !/\.(docx|odt)$/i.test(path)) return [readDocument(path, bytes)];
  const files = isArchive
    ? unzip(bytes, MAX_UNPACKED_BYTES[depth] ?? 0, budget, (name) => !isJunk(name) && !name.endsWith('/'))
    : unzip(bytes, MAX_FILE_BYTES, budget, (name) =>
        /^(word\/(_rels\/)?document\.xml(\.rels)?|content\.xml)$/.test(name),
      );
  if (typeof files === 'string') return [unreadable(path, files)];
  if (!isArchive) {
    const text = files.map((file) => stripMarkup(decodeLeniently(file.bytes ?? new Uint8Array()))).join('\n');
    return [{ path, kind: 'text', text: repairLinks(text) }];
  }
  if (files.length === 0) return [unreadable(path, 'The archive contains no files.')];
  return files.flatMap(({ name, bytes: contents }) =>
    contents === undefined
      ? tooLarge(`${path}/${name}`)
      : openFile({ path: `${path}/${name}`, bytes: contents }, depth + 1, budget),
  );
}

/** Returns the wanted files, without the bytes of those that are too large, or else a problem. */
function unzip(
  archive: Uint8Array,
  maxBytes: number,
  budget: { bytes: number },
  isWanted: (name: string) => boolean,
): { readonly name: string; readonly bytes: Uint8Array | undefined }[] | string {
  const names: string[] = [];
  let unpackedBytes = 0;
  const isOverLimit = (): boolean =>
    unpackedBytes > Math.min(maxBytes, budget.bytes) || names.length > MAX_ARCHIVE_FILES;
  try {
    // The first pass only reads the directory, so that an archive that is too large is rejected before any work.
    unzipSync(archive, {
      filter({ name, size, originalSize }) {
        if (isOverLimit()) throw new RangeError('The archive is too large.');
        if (isWanted(name)) names.push(name);
        if (isWanted(name) && originalSize <= MAX_FILE_BYTES) unpackedBytes += Math.max(size, originalSize);
        return false;
      },
    });
    if (!isOverLimit()) {
      const files = unzipSync(archive, {
        filter: ({ name, originalSize }) => isWanted(name) && originalSize <= MAX_FILE_BYTES,
      });
      budget.bytes -= unpackedBytes;
      return names.map((name) => ({
        name: repairFileName(name),
        bytes: Object.hasOwn(files, name) ? files[name] : undefined,
      }));
    }
  } catch {
    if (!isOverLimit()) return 'The file is damaged or protected by a password.';
  }
  return 'The archive is too large or too deeply nested. Unpack it, and grade the folder.';
}

/** Some programs write names in UTF-8 without saying so, or with backslashes. */
function repairFileName(name: string): string {
  const isBytes = !/[\u0100-\uffff]/.test(name);
  return (isBytes ? decodeLeniently(Uint8Array.from(name, (character) => character.charCodeAt(0))) : name).replaceAll(
    '\\',
    '/',
  );
}

function readDocument(path: string, bytes: Uint8Array): SubmittedDocument {
  const text = decodeLeniently(bytes.subarray(0, MAX_FILE_BYTES));
  // The first line of a trace is enough to replay it.
  if (looksLikeTrace(text)) return { path, kind: 'json', text: text.trimStart().split('\n', 1)[0]! };
  if (bytes.length > MAX_FILE_BYTES) return tooLarge(path);
  if (/^\s*(\{(?!\\rtf)|\/[/*])/.test(text)) return { path, kind: 'json', text };
  // A binary file, such as a PDF or a bookmark, can have a link in plain text. The rest of it is not worth keeping.
  if (text.includes('\0')) return { path, kind: 'text', text: linksIn(text).join(' ') };
  const isMarkup = /\.(x?html?|webloc)$/i.test(path) || /<\/(p|a|div)>/.test(text);
  if (!isMarkup || isSpreadsheet(path)) return { path, kind: 'text', text: repairLinks(text) };
  const title = decodeEntities(/<title>([^<]*)/.exec(text)?.[1] ?? '');
  return { path, kind: 'text', text: repairLinks(stripMarkup(text)), title };
}

export const isSpreadsheet = (path: string): boolean => /\.(csv|tsv|xls)$/i.test(path);
