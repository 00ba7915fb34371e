import { describe, expect, test } from 'vitest';
import { decodeText } from './encoding.ts';

const TEXT = '{ "title": "Wer führt? 👩‍🏫" }\n';
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
function utf16(text: string, isLittleEndian: boolean): Uint8Array {
  const bytes = new DataView(new ArrayBuffer(text.length * 2));
  for (let i = 0; i < text.length; i++) bytes.setUint16(i * 2, text.charCodeAt(i), isLittleEndian);
  return new Uint8Array(bytes.buffer);
}

describe('is read', () => {
  test.each([
    ['UTF-8', utf8(TEXT)],
    ['UTF-8 with its mark', utf8(`\uFEFF${TEXT}`)],
    ['the line ends of Windows', utf8(TEXT.replace('\n', '\r\n'))],
    ['the line ends of old Macs', utf8(TEXT.replace('\n', '\r'))],
    ['UTF-16 with its mark, low bytes first', utf16(`\uFEFF${TEXT}`, true)],
    ['UTF-16 with its mark, high bytes first', utf16(`\uFEFF${TEXT}`, false)],
  ])('%s', (_, bytes) => expect(decodeText(bytes)).toEqual({ ok: true, text: TEXT }));
});

describe('is refused, with its place', () => {
  test.each([
    ['Windows-1252', Uint8Array.from([...utf8('{\r\n"title": "f'), 0xfc, ...utf8('hrt"')]), 2, 12],
    ['UTF-16 without its mark', utf16(TEXT, true), 1, 2],
    ['a picture', Uint8Array.from([0x89, 0x50, 0x4e, 0x47]), 1, 1],
  ])('%s', (_, bytes, line, column) => {
    expect(decodeText(bytes)).toMatchObject({ ok: false, problem: { line, column } });
  });
});
