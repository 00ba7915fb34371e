import { expect, expectTypeOf, test } from 'vitest';
import * as raft from './index.ts';

test('the package exports every released value', () => {
  expect(Object.keys(raft)).toEqual(
    expect.arrayContaining([
      'MUTANT_RULES',
      'NOBODY',
      'RULES',
      'append',
      // The deprecated name of `bootNewServer`.
      'bootNewcomer',
      'bootServer',
      'committedIndex',
      'compacted',
      'configurationOf',
      'defaultOptions',
      'emptyLog',
      'entryAt',
      'executeOnce',
      'lastIndex',
      'lastTerm',
      'majorityOf',
      'nextConfiguration',
      'registerClient',
      'rules',
      'rulesWith',
      // Returns a command's client id and sequence number.
      'serialOf',
      // The deprecated name of `serverFromSpec`.
      'serverGiven',
      'snapshotOf',
      'step',
      'termAt',
      'truncate',
      'voteResult',
      'votersOf',
    ]),
  );
});

test('each deprecated name is an alias of the standard name', () => {
  expect(raft.bootNewcomer).toBe(raft.bootNewServer);
  expect(raft.serverGiven).toBe(raft.serverFromSpec);
  expectTypeOf<raft.Given>().toEqualTypeOf<raft.ServerSpec>();
  expectTypeOf<raft.GivenChange>().toEqualTypeOf<raft.ConfigurationEntrySpec>();
  expectTypeOf<raft.Members>().toEqualTypeOf<raft.ConfigurationSpec>();
  expectTypeOf<raft.ReadWay>().toEqualTypeOf<raft.ReadMode>();
});
