/** Parses one JSON object, with comments and trailing commas. */
import { visit } from 'jsonc-parser';
import { type FieldValue, RecordFields, NESTED } from './fields.ts';
import { exactNumber } from './numbers.ts';
import type { SourceSpan } from './types.ts';

/** Unlike `JSON.parse`, this detects duplicate keys and keeps every digit of a number. */
export function parseJsonRecord(source: string, span: SourceSpan): RecordFields {
  const fields = new RecordFields(span);
  /** A stack with the items of each unclosed list, and null for each unclosed object. */
  const open: (FieldValue[] | null)[] = [];
  let name = '';
  const add = (datum: FieldValue): void => {
    if (open.length === 1) fields.add(name, datum);
    else open.at(-1)?.push(datum);
  };
  visit(
    source,
    {
      onObjectBegin: () => void open.push(null),
      onArrayBegin: () => void open.push([]),
      onObjectEnd: () => add(open.pop() ?? NESTED),
      onArrayEnd: () => add(open.pop()!),
      onObjectProperty(property) {
        if (open.length === 1) name = property;
      },
      onLiteralValue: (value: FieldValue, offset, length) =>
        add(typeof value === 'number' ? exactNumber(source.slice(offset, offset + length)) : value),
      onError(_code, offset, _length, line, column) {
        const near = source.slice(offset, offset + 20).split('\n', 1)[0];
        const place = line === 0 ? `column ${span.column + column}` : `line ${span.line + line}, column ${column + 1}`;
        throw fields.error(`This is not valid JSON at ${place}, near “${near}”.`);
      },
    },
    { allowTrailingComma: true },
  );
  return fields;
}
