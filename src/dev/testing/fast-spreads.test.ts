import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { withExplicitPrototypes } from './fast-spreads.mjs';

test('nested literals give the same objects, even with a key named __proto__', () => {
  const code = `['“😀”', { ...JSON.parse('{"__proto__": 1, "a": 2}'), b: { ...{ c: 3 } }, a: 4 }]`;
  const changed = withExplicitPrototypes(code);
  expect(changed.match(/Object\.prototype/g)).toHaveLength(2);
  expect(JSON.stringify(runInThisContext(changed))).toBe('["“😀”",{"__proto__":1,"a":4,"b":{"c":3}}]');
  expect(Object.getPrototypeOf(runInThisContext(changed)[1])).toBe(Object.prototype);
});

test.each(['const { ...rest } = a', '({ ...rest } = a)', '`{ ...a }`', '({ b, ...a })'])('%s is unchanged', (code) =>
  expect(withExplicitPrototypes(code)).toBe(code),
);
