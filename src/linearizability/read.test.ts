import { expect, test } from 'vitest';
import { type HistoryFile, readHistory } from './read.ts';
import { MIXES, record, seededDie } from './workloads.ts';
import { writeHistory } from './write.ts';

/** A get, but for the fields given: in JSON the last of two equal names counts. */
const line = (fields: string): string => `{"client":0,"op":"get","key":"x","call":1,${fields}}`;

function read(text: string): HistoryFile {
  const file = readHistory(text);
  if (!file.ok) throw new Error(file.problem);
  return file;
}

test.each(Object.entries(MIXES))('what is written is read back: %s', (_, mix) => {
  const operations = record({ mix, operations: 100, clients: 5, keys: 2, lost: 20 }, seededDie(1));
  const file = read(writeHistory(operations));
  expect(file.operations).toEqual(operations);
  expect(file.warnings.size).toBe(0);
});

test.each([
  ['"return":null', {}],
  ['"result":null', { result: null }],
  ['"result":1.0', { result: '1' }],
  ['"result":"1.0"', { result: '1.0' }],
  ['"result":9007199254740993', { result: '9007199254740993' }],
  [String.raw`"result":"a\" 1 \\","return":2e1`, { result: 'a" 1 \\', return: 20 }],
  ['"Return":"2.5","key":7,"client":"c"', { return: 2.5, key: '7', client: 'c' }],
  ['"op":"CAS","from":null,"to":2,"result":null', { op: 'cas', from: null, to: '2' }],
  ['"op":"put","value":"","result":"ok"', { op: 'put', value: '' }],
])('%s is understood', (fields, meant) =>
  expect(read(line(fields)).operations).toEqual([{ client: 0, op: 'get', key: 'x', call: 1, ...meant }]),
);

test.each(['170000000000000000', '1700000000.00000000'])('times that begin with %s keep their order', (digits) => {
  const text = `${line(`"call":${digits}2,"return":${digits}3`)}\n${line(`"call":${digits}1,"return":${digits}2e0`)}`;
  expect(read(text).operations).toMatchObject([
    { call: 1, return: 2 },
    { call: 0, return: 1 },
  ]);
});

test.each([
  ['[', 'not a JSON object'],
  ['{"client":0', 'does not end with }'],
  [line('"return":02'), 'not valid JSON'],
  [line('"op":"swap"'), '“op” must be get, put, append, cas, delete or increment, not "swap".'],
  [line('"op":"put"'), '“value” is missing'],
  [line('"op":"cas","from":1,"to":2,"result":"ok"'), '“result” must be true or false'],
  [line('"result":[1]'), 'not a list'],
  [line('"call":"noon"'), '“call” must be a number'],
  [line('"call":1e999'), '“call” must be a number'],
  [line('"return":0'), '“return” (0) is before “call” (1)'],
])('%s is refused with its line', (text, problem) =>
  expect(readHistory(`\r\n${text}`)).toEqual({ ok: false, line: 2, problem: expect.stringContaining(problem) }),
);

test.each([
  ['"retrun":2', '"retrun"'],
  ['"result":1', 'without “return”'],
  ['"value":1,"return":2', 'belongs in “result”'],
  ['"op":"put","value":1,"result":false,"return":2', 'certainly failed'],
])('%s is ignored with one warning', (fields, warning) =>
  expect([...read(`${line(fields)}\n${line(fields)}`).warnings]).toEqual([[expect.stringContaining(warning), 1]]),
);
