/** Recognizes the logs of well-known systems that use Raft, and for which there is no reader. */

export type UnsupportedSystem = 'Kafka' | 'TiKV' | 'NATS';

/** The sentences of raft-rs are ported from etcd's library. Older versions even put the server's id before them. */
export const TIKV_LINE = /\braft\.rs:\d|\[region \d+\] \d|\[(?:region|raft)_id=\d|Welcome to TiKV/;

const SIGNS: readonly (readonly [UnsupportedSystem, RegExp])[] = [
  [
    'Kafka',
    /\[(?:RaftManager|QuorumController) (?:id|nodeId)=\d|\((?:org\.apache\.)?kafka\.[\w.$]+\)|apache\.kafka\.raft/,
  ],
  ['TiKV', TIKV_LINE],
  ['NATS', /\[(?:INF|WRN|ERR|DBG|TRC)\] +(?:.*JetStream|RAFT \[|Starting nats-server)/],
];

const MAX_SEARCHED_LENGTH = 1000;

export const findUnsupportedSystem = (line: string): UnsupportedSystem | null =>
  SIGNS.find(([, sign]) => sign.test(line.slice(0, MAX_SEARCHED_LENGTH)))?.[0] ?? null;
