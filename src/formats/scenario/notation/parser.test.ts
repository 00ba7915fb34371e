import { describe, expect, test } from 'vitest';
import { FIRST_SEED, sampledCaseCount } from '#dev/testing/cases.ts';
import { createRandomSource, pickRandom } from '#sim/random-runs/random-source.ts';
import { writeScenario } from '../file/writer.ts';
import { readScenario } from './read.ts';
import { readBeginning } from './beginning.ts';
import { printStory } from './printing/printer.ts';
import { EXAMPLE_STORIES, hashesOf, problemsOf, scenarioOf } from './testing/stories.ts';

const ABC = 'servers: A B C\n';
const LEADER = `${ABC}start A as leader in term 1\n`;
/** The steps and checks of the lines, in their printed form. */
const printed = (lines: string, start = ABC) =>
  printStory(scenarioOf(start + lines))
    .split('\n\n')[1]!
    .trim()
    .replaceAll('\n', ' / ');
const stepsOf = (lines: string, start = ABC) => JSON.parse(writeScenario(scenarioOf(start + lines))).steps;

describe('a step', () => {
  test.each([
    ['elect a via b, c', { do: 'elect', server: 'S1', via: ['S2', 'S3'] }],
    ['ask C to vote for B', { do: 'campaign', server: 'S2', via: ['S3'], attempts: 1 }],
    ['write key:=7 by C2 at B', { do: 'write', key: 'key', value: '7', target: 'S2', client: 'C2' }],
    ['write t=12:30', { do: 'write', key: 't', value: '12:30' }],
    ['write color=a#b # comment', { do: 'write', key: 'color', value: 'a#b' }],
    ['write x = “a: b”', { do: 'write', value: 'a: b' }],
    ['write x=the', { do: 'write', value: 'the' }],
    ['replicate from B to C up to entry 2', { do: 'replicate', from: 'S2', to: ['S3'], upTo: 2 }],
    ['drop C -> A', { do: 'drop', from: 'S3', to: 'S1' }],
    ['cut from C to A', { do: 'cutOneWay', from: 'S3', to: 'S1' }],
    ['run for 1.5 s', { do: 'run', for: 1500 }],
    ['set latency to 7.5', { do: 'changeSetting', value: 7.5 }],
    [
      'set clientTimeout of C2 to 2 s',
      { do: 'changeClientSetting', client: 'C2', setting: 'clientTimeout', value: 2000 },
    ],
    ['do slowLink by=30 from=B to=A', { do: 'slowLink', from: 'S2', to: 'S1', by: 30 }],
    ['change voters to E, D and A', { do: 'changeMembership', voters: ['S5', 'S4', 'S1'] }],
    ['heartbeat A without delivering', { do: 'heartbeat', server: 'S1' }],
  ])('“%s” has the arguments that it states', (line, step) => expect(stepsOf(line)).toEqual([step]));

  test.each([
    ['A and B time out', 'time out A / time out B'],
    ['3) Kill node A.', 'crash A'],
    ['- `restart A-C losing everything`', 'restart A losing all / restart B losing all / restart C losing all'],
    ['C votes for A', 'ask C to vote for A / check votedFor of C is A'],
    ['B becomes the leader in term 3', 'elect B / check currentTerm of B is 3'],
    ['cut A <-> B and C', 'cut between A and B / cut between A and C'],
    ['time out A twice', 'time out A / time out A'],
    ['deliver B→A', 'deliver from B to A'],
    ['delay A’s vote request to B and C', 'delay RequestVote from A to B / delay RequestVote from A to C'],
    ['B receives the delayed append entries from A', 'deliver delayed AppendEntries from A to B'],
    ['transfer leadership from A to B', 'transfer from A to B'],
    ['heartbeat A', 'replicate from A'],
    ['partition {A, B} {C}', 'partition A and B from C'],
    ['partition A | B | C', 'partition A from B from C'],
    ['partition B', 'isolate B'],
    ['isolate A\nisolate B\nreconnect A\nreconnect B', 'isolate A / isolate B / partition B from the rest / heal'],
    ['add learner X\nremove X', 'add X as learner / remove X'],
    ['add server\ncrash D', 'add D / crash D'],
    ['write 2 entries at A', 'write at A / write at A'],
    ['write count=1\nread count\nread "other"', 'write count=1 / read count / read "other"'],
  ])('“%s” is “%s”', (lines, expected) => expect(printed(lines)).toBe(expected));

  test.each([
    ['servers: 0 1 2', 'crash 1', 'S2'],
    ['servers: S0 S1 S2', 'crash s1', 'S2'],
    ['servers: node 1, node 2 and node 3', 'crash node 3', 'S3'],
    ['servers: n1-n3', 'crash node 2', 'S2'],
    ['servers: node-a node-b', 'Node-B crashes', 'S2'],
    ['servers 3', 'crash server 3', 'S3'],
  ])('with “%s”, “%s” is about %s', (servers, line, server) =>
    expect(stepsOf(line, `${servers}\n`)).toEqual([{ do: 'crash', server }]),
  );

  test('keeps every character of its caption', () => {
    const note = 'See https://example.com/a#b: “A” wins. # really';
    expect(stepsOf(`elect A：${note}\n| S3 is storage.`)).toEqual([
      { do: 'elect', server: 'S1', note: `${note}\nS3 is storage.` },
    ]);
  });
});

describe('a line that could be misread is rejected', () => {
  test.each([
    ['write user:1=bob', /only the letters a to z/],
    ['write: x=5', /colon makes “x=5” a caption/],
    ['replicate: B', /colon makes “B” a caption/],
    ['replicate: to B and C', /colon makes/],
    ['restart A: losing vote', /colon makes/],
    ['read B', /“B” is a server.*“at B”/],
    ['read b', /is a server/],
    ['write A=1', /“A” is a server/],
    ['read stale', /No earlier line writes the key “stale”/],
    ['write x=x+1', /“increment x”/],
    ['delay A -> B: 100 ms', /colon makes/],
    ['replicate to B up to 0', /first entry has index 1/],
    ['start A with log 112', /one term or several/],
    ['write 5', /key or a value/],
    ['write x= at A', /“at” is not understood/],
    ['write x=1,5', /“5” is not understood/],
    ['partition A from B', /where C is.*“partition A from B from the rest”/],
    ['partition A and B', /where C is/],
    ['isolate B and C', /can still reach each other.*“partition B and C from the rest”/],
    ['C replicates to B losing replies', /“deliver from C to B” and then “drop from B to C”/],
    ['replicate to B losing responses', /losing client responses/],
    ['replicate to 2', /There is no server “2”/],
    ['run for 500', /needs a unit/],
    ['elect S1', /There is no server “S1”. The servers are A, B and C\./],
    ['elect A:wins', /space after the colon/],
    ['elct A', /Did you mean “elect”/],
    ['elect A with', /ends too early. Write it like “elect A with B”/],
    ['add C', /C exists already/],
    ['add C back as a learner', /“promote C”/],
    ['add a follower', /“add D”/],
    ['isolate C from A', /“cut between C and A”/],
    ['add C1', /is not understood|no server/],
    ['crash A\nreconnect A', /A is not isolated.*“restart A”/],
    ['turn off preVot', /“turn off preVote”/],
    ['elect A\nA is leader', /write “check A is leader”/],
    ['elect A\nstart B', /must come before the first step/],
    ['elect A\noptions: preVote', /must come before the first step/],
    ['options: prevot', /Did you mean “preVote”/],
    ['options: forgetsVote', /Write “rule off: forgetsVote”/],
    ['options: noop, no noop', /set twice/],
    ['rule off: forgetVote', /Did you mean “forgetsVote”/],
    ['check: A is leader', /Leave out the colon/],
    ['check term is 3', /is not understood|can’t be checked/],
    ['check colour of A is 3', /“colour” can’t be checked.*The fields are role, .* and breaks\./],
    ['check breaks electionSafty', /Did you mean “electionSafety”/],
    ['question: Who?', /needs two answers/],
    ['right: Yes', /belongs to a question/],
    ['final check x is 1\nfinal check x is 2', /Line 2 already checks/],
    ['elect A with B and B', /B is listed twice/],
  ])('%j', (lines, problem) => {
    const lineNumber = lines.split('\n').length + 1;
    expect(problemsOf(ABC + lines)).toEqual([
      expect.stringMatching(new RegExp(`^${lineNumber}: .*(${problem.source})`)),
    ]);
  });

  test.each([
    ['C1 C2', /are the clients/],
    ['A B a', /Two servers have the name/],
    ['alice alan', /both be drawn as “al”/],
    ['leader follower', /meaning of its own/],
    ['52', /from 1 to 51/],
    ['3 servers', /“servers: 3”/],
  ])('servers: %s, and nothing after it', (names, problem) =>
    expect(problemsOf(`servers: ${names}\nelect X`)).toEqual([expect.stringMatching(problem)]),
  );

  test('text that is neither a story nor JSON gets one error, which names both', () =>
    expect(problemsOf('Dear team,\nthe cluster broke.')).toEqual([
      expect.stringMatching(/^1: No line is a step.*“elect S1”.*JSON/),
    ]));
});

describe('a check', () => {
  const STORY = `${LEADER}write x=3\nreplicate to B\nread x\nisolate C\nwrite y=1\nadd D as learner\ntime out C\n`;
  test.each([
    ['A is the leader in term 1', 'A is leader in term 2', 'A’s currentTerm: expected 2, got 1.'],
    ['B and C are not leaders', 'A isn’t leader', 'A’s role: expected not leader, got leader.'],
    ['C’s term is 2', 'term of B = 2', 'B’s currentTerm: expected 2, got 1.'],
    ['B voted for A', 'B has not voted', 'B’s votedFor: expected none, got A.'],
    ['C has one vote', 'C has 2 votes', 'C’s votes: expected 2, got 1.'],
    ['x is 3', 'y is 1', 'Committed value of y: expected “1”, got no value.'],
    ['x=3 at A', 'x at D is 3', 'Value of x at D: expected “3”, got no value.'],
    ['the read returns 3', 'read returns none', 'Result of the last read: expected no value, got “3”.'],
    ['entry 2 and x=3 are committed', 'y=1 is committed', 'The committed log doesn’t have y=1.'],
    [
      'entry 3 is still uncommitted',
      'nothing is committed',
      'Terms of the committed entries: expected no entries, got “1 1”.',
    ],
    ['A has y=1', 'A lacks entry 3', 'A’s log has entry 3.'],
    ['D is a learner', 'D is a voter', 'D’s membership: expected voter, got learner.'],
    ['log of D is empty', 'B has log [1]', 'B’s log: expected “1”, got “1 1”.'],
    ['match index of A for B is 2', 'matchIndex of A for B is 3', 'A’s matchIndex for B: expected 3, got 2.'],
    ['voters are A B C', 'no leader', 'Leader: expected none, got A.'],
    ['safe', 'breaks linearizability', 'Client history: expected not linearizable, got linearizable.'],
  ])('“%s” holds, and “%s” fails', (holds, fails, problem) =>
    expect(problemsOf(`${STORY}check ${holds}\ncheck ${fails}`)).toEqual([`11: ${problem}`]),
  );

  test('fails in the ending that it belongs to, and a final check in every ending', () =>
    expect(problemsOf(`${LEADER}ending\ncrash A\nending\ncrash B\ncheck A is down\nfinal check C is down`)).toEqual([
      '8: C’s role: expected down, got follower.',
      '7: A’s role: expected down, got leader.',
      '8: C’s role: expected down, got follower.',
    ]));
});

describe('the start', () => {
  test('can be Figure 7', () => {
    const logs = [
      '1 1 1 4 4 5 5 6 6',
      '1 1 1 4',
      '1 1 1 4 4 5 5 6 6 6 6',
      '1 1 1 4 4 5 5 6 6 6 7 7',
      '1 1 1 4 4 4 4',
      '1 1 1 2 2 2 3 3 3 3 3',
    ];
    const followers = logs.map((log, i) => `start ${'abcdef'[i]} with log ${log}\n`).join('');
    const start = `servers: L a b c d e f\noptions: no noop\nstart L as leader in term 8 with log 1 1 1 4 4 5 5 6 6 6\n${followers}`;
    expect(
      problemsOf(`${start}check all are in term 8\nwrite\nreplicate\ncheck log of all is 1 1 1 4 4 5 5 6 6 6 8`),
    ).toEqual([]);
  });

  test.each([
    ['start B with log 1 3\nstart C with log 1', 'check entry 2 is committed\ncheck entry 3 is not committed'],
    ['', 'check commitIndex of all is 3'],
    ['start C in term 5', 'check C is candidate\ncheck log of C is 1 3 3'],
    ['start C in term 7 with log 1', 'check C is follower'],
    ['start C in term 1 with an empty log', 'check C has not voted'],
    ['start C having voted for B', 'check A has 2 votes'],
    ['C is down', 'check log of C is 1 3 3'],
    ['A is down', 'check A is down\ncheck log of B is 1 3 3'],
  ])('reaches %j beside a leader', (lines, checks) =>
    expect(problemsOf(`${ABC}start A as leader in term 3 with log 1 3 3\n${lines}\n${checks}`)).toEqual([]),
  );

  test.each([
    ['A B C', 'C', 'replicate to B / replicate to B'],
    ['A B C D', 'D', 'replicate to B and C / replicate to B and C'],
    ['A B C D', 'C and D', 'replicate to B'],
    ['A B C D E', 'C, D and E', 'replicate to B'],
  ])('replicates twice only if a majority has the leader’s log: %s, without %s', (servers, behind, rounds) => {
    const steps = printed(`start A as leader\nstart ${behind} with an empty log`, `servers: ${servers}\n`).split(' / ');
    expect(steps.filter((step) => step.startsWith('replicate')).join(' / ')).toBe(rounds);
  });

  test.each([
    ['start A as leader in term 3 with log 1 2', /^2: .*“options: no noop”/],
    ['start A as leader in term 3\nstart B and C with log 1 2', /^2: A can’t win. B and C don’t vote for it/],
    [
      'options: preVote\nrule off: preVoteNamesOwnTerm\nstart A as leader',
      /^4: A can’t win.* The cause is the line “rule off”.*“turn off rule”/,
    ],
    [
      'rule off: commitsByCount\nstart A as leader in term 3\nstart B and C with log 1 2',
      /^3: A can’t win.*up-to-date\.$/,
    ],
    ['start A as leader in term 5\nstart B and C in term 4 with log 1', /^2: No other .* starts in another term/],
    ['start A as leader in term 3\nstart B with log 2 3', /^3: B has entries of term 3/],
    ['start A as leader\nstart B as leader', /^3: Only one server/],
    ['start A as leader\nstart A down', /^3: .*write “crash A”/],
    ['start A in term 1 with log 2', /^2: .*A/],
    ['start A in term 1\nstart A in term 2', /^3: Line 2 already gives the term of A/],
  ])('rejects %j', (lines, problem) => expect(problemsOf(ABC + lines)).toEqual([expect.stringMatching(problem)]));
});

describe('steps that finish their exchange', () => {
  test('a transfer brings the target up to date, which wins despite stickiness', () => {
    const story = `${ABC}options: stickiness\nstart A as leader\nwrite\ntransfer to B\ncheck B is leader in term 2\ncheck B has x=1`;
    expect(problemsOf(story)).toEqual([]);
    expect(problemsOf(story.replace('transfer to B', 'transfer from A to B without delivering'))).toHaveLength(3);
  });

  test('electing the server that won during a run passes, but not at another time', () => {
    expect(problemsOf(`${LEADER}run\nelect A\ncheck term of A is 1`)).toEqual([]);
    expect(problemsOf(`${LEADER}elect A`)).toEqual(['3: A is already the leader.']);
  });

  test('“reply” never chooses a request', () =>
    expect(problemsOf(`${LEADER}write\ndrop reply from A to B`)).toEqual([
      expect.stringMatching(/^4: No response from A to B/),
    ]));
});

describe('as people save and paste it', () => {
  const story = EXAMPLE_STORIES['lost-vote.raft']!;
  const eachLine = (change: (line: string, i: number) => string) => story.split('\n').map(change).join('\n');
  test.each([
    ['CRLF and a byte order mark', `\uFEFF${story.replaceAll('\n', '\r\n')}`],
    ['CR', story.replaceAll('\n', '\r')],
    ['tabs', story.replaceAll(' ', '\t')],
    ['no-break and zero-width spaces', eachLine((line) => `\u200B${line.replaceAll(' ', '\u00A0')}`)],
    ['full-width colons', story.replaceAll(': ', '：')],
    ['numbered lines', eachLine((line, i) => line && `${i + 1}. ${line}`)],
    ['a quoted comment', `Look:\n\n> \`\`\`\n${eachLine((line) => `> ${line}`)}\`\`\`\n\nThanks!`],
    ['a comment with other code', `\`\`\`json\n{ "a": 1 }\n\`\`\`\n\n~~~raft name\n${story}~~~\n\`\`\`\nlog\n\`\`\``],
  ])('with %s', (_, text) => expect(hashesOf(text)).toEqual(hashesOf(story)));

  test('an error has the line of the whole comment', () =>
    expect(problemsOf('Look:\n```raft\nelect S1\ncrash S9\n```')).toEqual([
      expect.stringMatching(/^4: There is no server “S9”/),
    ]));

  test('two stories are not mixed up', () =>
    expect(problemsOf('```raft\nheal\n```\n```raft\nrun\n```')).toEqual([expect.stringMatching(/^4: .*second/)]));

  test.each([
    ['x'.repeat(1_000_001), /at most 1000000 characters/],
    ['write\n'.repeat(3001), /at most 3000 lines/],
    ['write\n'.repeat(501), /^501: .*at most 500 steps/],
    [`crash ${'S1 '.repeat(2000)}`, /at most 5000 characters/],
    ['write 999 entries', /1 to 500 steps/],
    ['ending\nrun\n'.repeat(5), /^9: .*at most 4 endings/],
  ])('text past limit %# is rejected', (text, problem) => expect(problemsOf(`${text}\nrun`)[0]).toMatch(problem));
});

test('an unfinished story is read up to its first rejected line', () => {
  const { scenario, problems } = readBeginning(`${ABC}elect A\nquestion: Who?\nright: A\nwrit\nwrite`);
  expect(scenario!.steps).toHaveLength(1);
  expect(problems.map(({ line }) => line)).toEqual([3, 5]);
  expect(readBeginning('servers: A A\nelect A').scenario).toBeNull();
});

test('a mutated story is rejected at one of its lines, or prints as the same story', { tags: ['slow'] }, () => {
  const random = createRandomSource(FIRST_SEED);
  const words = [
    ...Object.values(EXAMPLE_STORIES).join(' ').split(/\s+/),
    ...'" \' { } | -> = : # \\ \0 __proto__ constructor 9999999999 ``` do'.split(' '),
  ];
  let readCount = 0;
  const count = sampledCaseCount(3000);
  for (let i = 0; i < count; i++) {
    const pieces = pickRandom(Object.values(EXAMPLE_STORIES), random).split(/(?=\s)/);
    for (let edits = 1 + random(1); edits > 0; edits--)
      pieces.splice(
        random(pieces.length - 1),
        random(1),
        ...[[], [` ${pickRandom(words, random)}`], [pickRandom(words, random)], ['\n']][random(3)]!,
      );
    const text = pieces.join('');
    const read = readScenario(text);
    if (read.ok) {
      readCount++;
      const again = printStory(read.scenario);
      expect(printStory(scenarioOf(again)), text).toBe(again);
    } else
      for (const { line, problem } of read.problems) {
        expect(text.split('\n')[line - 1]?.trim(), `${problem}\n${text}`).toBeTruthy();
        expect(problem, text).not.toMatch(/undefined|NaN|\[object/);
      }
  }
  expect(readCount).toBeGreaterThan(count / 6);
});

test.each([
  ['add D: 加入新服务器。', true],
  ['change voters to A and B: 移除C', true],
  ['add D: サーバーを追加', true],
  ['add D: 새 서버 추가', true],
  ['write: 写入x=1。', true],
  ['write: x=1被提交', true],
  ['write: 余额=5，然后复制', true],
  ['write: 余额=5', false],
  ['write: ユーザー=5', false],
  ['write: 账户1=5', false],
  ['write: 余额=5 at A', false],
  ['add D: 戊', false],
  ['add 张三\nreplicate: to 张三', false],
])('whether “%s” has a caption in a script without capitals is %s', (line, isCaption) => {
  const read = readScenario(`servers: A B C\nelect A\n${line}`);
  expect(read.ok ? read.scenario.steps.at(-1)!.note : read.problems[0]!.problem).toContain(
    isCaption ? line.split(': ')[1] : 'The colon makes',
  );
  expect(read.ok).toBe(isCaption);
});
