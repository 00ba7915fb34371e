import { expect, test } from 'vitest';
import { parseJoinCode } from './join-code.ts';

test('reads a join code as people type or paste it', () => {
  const texts = [
    '482917',
    ' 482 917 ',
    '482-917.',
    '４８２９１７',
    '#join/482%20917',
    'http://10.0.0.2:80/join/482917/?a=1',
  ];
  for (const text of texts) expect(parseJoinCode(text), text).toBe('482917');
  for (const text of ['', '#join', '48291', '4829170', '482917a']) expect(parseJoinCode(text), text).toBeNull();
});
