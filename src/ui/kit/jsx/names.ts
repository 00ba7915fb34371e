/** Finds the names that a browser's page translation must not change, because they match the pictures and the paper. */

const NAMES = [
  // Servers, clients, messages and rules: S1, node-2, C1, m13, RV-3
  /[A-Za-z]+-?\d+[a-z]?/,
  // Variables: commitIndex, lastLogTerm
  /[a-z]+(?:[A-Z][a-z]+)+/,
  // RPCs and extensions: AppendEntries, PreVote
  /(?:[A-Z][a-z]+){2,}/,
  // Commands: x=1
  /[a-z]\w{0,31}\+?=\w+/,
  /C_(?:old,new|old|new)/,
  /Raft|Raftarium|Paxos|etcd/,
];
const NAME = new RegExp(`\\b(${NAMES.map(({ source }) => source).join('|')})\\b`);

/** Splits a text into pieces, with the names at the odd positions. */
export const splitAtNames = (text: string): string[] => text.split(NAME);

export const hasNames = (text: string): boolean => NAME.test(text);

/** Whether a text has names and no other words, such as "S1" or "{S1, S2}". */
export const hasOnlyNames = (text: string): boolean =>
  hasNames(text) && splitAtNames(text).every((piece, i) => i % 2 === 1 || !/\p{L}/u.test(piece));
