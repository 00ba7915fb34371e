// Endless logs of correct clusters with five servers, in which every line is about Raft.

const SERVERS = [1, 2, 3, 4, 5];
const START_TIME = Date.UTC(2025, 0);

/** @type {Record<string, () => Generator<string, never>>} */
export const LOG_GENERATORS = {
  'state lines without logs': () => stateLines(false),
  'state lines with logs of thousands of entries': () => stateLines(true),
  'etcd, with an election every 10 lines': etcdLines,
  'Nomad, with an election every 4 lines': nomadLines,
};

/** @param {number} term */
const leaderOf = (term) => (term % SERVERS.length) + 1;

/**
 * Each term has an election and 100 committed entries.
 * @param {boolean} hasLogs
 * @returns {Generator<string, never>}
 */
function* stateLines(hasLogs) {
  /** @type {number[]} */
  const log = [];
  let time = 0;
  for (let term = 1, commitIndex = 0; ; term++) {
    const leader = leaderOf(term);
    /** @type {(server: number, role: string) => string} */
    const line = (server, role) =>
      `RAFT ${JSON.stringify({ time: time++, server, term, role, votedFor: leader, commitIndex, log: hasLogs ? log : undefined })}`;
    const followers = SERVERS.filter((server) => server !== leader);
    yield line(leader, 'candidate');
    for (const follower of followers) yield line(follower, 'follower');
    for (let i = 0; i < 100; i++, commitIndex++) {
      log.push(term);
      yield line(leader, 'leader');
      for (const follower of followers) yield line(follower, 'follower');
    }
  }
}

/** @returns {Generator<string, never>} */
function* etcdLines() {
  let time = START_TIME;
  /** @type {(server: number) => string} */
  const idOf = (server) => `5c9be694fa999de${server}`;
  /** @type {(server: number, text: string) => string} */
  const line = (server, text) =>
    JSON.stringify({ level: 'info', ts: new Date((time += 50)), logger: 'raft', msg: `${idOf(server)} ${text}` });
  for (let term = 2; ; term++) {
    const leader = leaderOf(term);
    const logEnd = `logterm: ${term - 1}, index: ${term}`;
    yield line(leader, `became candidate at term ${term}`);
    for (const voter of SERVERS.filter((server) => server !== leader)) {
      yield line(voter, `became follower at term ${term}`);
      yield line(voter, `[${logEnd}, vote: 0] cast MsgVote for ${idOf(leader)} [${logEnd}] at term ${term}`);
    }
    yield line(leader, `became leader at term ${term}`);
  }
}

/** @returns {Generator<string, never>} */
function* nomadLines() {
  let time = START_TIME;
  /** @type {(server: number, text: string) => string} */
  const line = (server, text) => `srv${server} | ${new Date((time += 50)).toISOString()} [INFO]  nomad.raft: ${text}`;
  for (let term = 2; ; term++) {
    const leader = leaderOf(term);
    const node = `Node at 10.0.0.${leader}:4647`;
    yield line(leader, `entering candidate state: node="${node} [Candidate]" term=${term}`);
    yield line(leader, `election won: term=${term} tally=3`);
    yield line(leader, `entering leader state: leader="${node} [Leader]"`);
    yield line(leader, `entering follower state: follower="${node} [Follower]" leader-address= leader-id=`);
  }
}
