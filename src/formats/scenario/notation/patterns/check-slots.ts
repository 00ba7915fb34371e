/** The slots of `check` lines. They read what a scenario file accepts, and print what it has after validation. */
import { CHECKS } from '#sim/checks/index.ts';
import type { Cast } from '../cast.ts';
import type { Slot, SlotFinder } from './patterns.ts';
import { serverListSlot, serverSlot } from './server-slots.ts';
import { quote } from '../source/tokens.ts';
import { BOOLEAN, choiceSlot, CLIENT, INTEGER, keySlot, listSlot, LOG, VALUE, VALUE_OR_NONE } from './value-slots.ts';

const PLURAL_ROLES = { leaders: 'leader', followers: 'follower', candidates: 'candidate', crashed: 'down' };
const ROLE = choiceSlot(['leader', 'follower', 'candidate', 'preCandidate', 'down'], PLURAL_ROLES);
const MEMBERSHIP = choiceSlot(['voter', 'learner', 'none'], { voters: 'voter', learners: 'learner' });
const PROPERTY = choiceSlot([...CHECKS.map(({ id }) => id), 'linearizability'], {}, 'property');
const NOBODY = choiceSlot([], { none: null, nobody: null, 'no one': null, null: null });

const either = (first: Slot, second: Slot, print: Slot['print']): Slot => ({
  ...first,
  read: (...place) => [...first.read(...place), ...second.read(...place)],
  print,
});

/** Reads a key, "=" and a value. */
const pairSlot = (key: Slot): Slot => ({
  read: (tokens, start) =>
    tokens[start + 1]?.word === '=' &&
    tokens[start + 2] &&
    key.read(tokens, start, {}).length > 0 &&
    VALUE.read(tokens, start + 2, {}).length > 0
      ? [[[tokens[start]!.text, tokens[start + 2]!.text], start + 3]]
      : [],
  print: ([name, value]: readonly [never, never]) => `${key.print(name, {})}=${VALUE.print(value, {})}`,
});

/** An entry's index, or its write as the logs show it. */
function entrySlot(pair: Slot): Slot {
  return {
    read(tokens, start) {
      const { text, word } = tokens[start]!;
      const next = tokens[start + 1];
      if (['entry', 'entries', 'index'].includes(word) && next !== undefined)
        return /^[1-9]\d*$/.test(next.text) ? [[next.text, start + 2]] : this.read(tokens, start + 1, {});
      const [write] = pair.read(tokens, start, {});
      if (write !== undefined) return [[(write[0] as string[]).join('='), write[1]]];
      return word === '' || /^\S+\+1$/.test(text) ? [[text, start + 1]] : [];
    },
    print: (entry: string) =>
      /^\d+$/.test(entry) ? `entry ${entry}` : /^[a-z](=\d+|\+1)$/.test(entry) ? entry : quote(entry),
  };
}

export function checkSlots(cast: Cast): SlotFinder {
  const server = serverSlot(cast.names);
  const servers = serverListSlot(cast.names);
  const pair = pairSlot(keySlot(cast, true));
  const entry = entrySlot(pair);
  const everyServer = cast.names.map((_, i) => i + 1);
  const serversOrNone = either(
    servers,
    choiceSlot([], { none: [], empty: [] }),
    (list: never) => servers.print(list, {}) || 'none',
  );
  const slots: Readonly<Record<string, Slot>> = {
    each: either(
      servers,
      choiceSlot([], { 'all servers': everyServer, all: everyServer, everyone: everyServer }),
      servers.print,
    ),
    other: servers,
    serverOrNone: either(server, NOBODY, (id: never) => server.print(id, {}) || 'none'),
    servers: serversOrNone,
    configuration: {
      ...servers,
      read: (tokens, start) =>
        serversOrNone.read(tokens, start, {}).flatMap(([voters, end]) => {
          const joint = tokens[end]?.word === '->' ? servers.read(tokens, end + 1, {}) : [];
          const toText = (...groups: readonly unknown[]): string =>
            groups.map((group) => (group as number[]).join(' ')).join(' -> ');
          return [
            ...joint.map(([next, last]) => [toText(voters, next), last] as const),
            [toText(voters), end] as const,
          ];
        }),
      print: (text: string) =>
        text
          .split(' -> ')
          .map((group) => serversOrNone.print(group.split(' ').filter(Boolean) as never, {}))
          .join(' -> '),
    },
    pairs: {
      read: (...place) =>
        listSlot(pair)
          .read(...place)
          .map(([pairs, end]) => [Object.fromEntries(pairs as [string, string][]), end]),
      print: (store: object) => listSlot(pair).print(Object.entries(store) as never, {}),
    },
    entry,
    entries: listSlot(entry),
    eachEntry: {
      ...entry,
      read: (...place) =>
        listSlot(entry)
          .read(...place)
          .filter(([list]) => (list as unknown[]).length > 0),
    },
    key: keySlot(cast, false),
    value: VALUE_OR_NONE,
    role: ROLE,
    membership: MEMBERSHIP,
    properties: listSlot(PROPERTY),
    log: LOG,
    boolean: BOOLEAN,
    client: CLIENT,
    clients: listSlot(CLIENT),
    outcomes: listSlot(VALUE),
    rules: listSlot(VALUE),
  };
  return (name) => slots[name] ?? INTEGER;
}
