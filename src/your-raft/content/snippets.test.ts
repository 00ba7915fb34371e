/** @module-tag slow */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { requireProgram } from '#dev/testing/programs.ts';
import { readStateLines } from '#your-raft/log-analysis/testing/read-state-lines.ts';
import { type SnippetLanguage, STATE_LINE_EXAMPLE, STATE_LINE_SNIPPETS } from './snippets.ts';

interface Program {
  readonly file: string;
  /** The arguments for the toolchain. */
  readonly args: readonly string[];
  readonly otherFiles?: Readonly<Record<string, string>>;
  /** The program that the toolchain compiles, if it doesn't run the source itself. */
  readonly executable?: string;
  /** Prints the state of a new follower, and then that of the leader in the example, in Go also after a snapshot. */
  readonly source: (snippet: string) => string;
}

const PROGRAMS: Readonly<Record<SnippetLanguage, Program>> = {
  go: {
    file: 'main.go',
    args: ['run', '.'],
    // Older editions of the course lab have this version, which lacks `any`.
    otherFiles: { 'go.mod': 'module lab\n\ngo 1.15\n' },
    source: (snippet) => `package main
import ("encoding/json"; "fmt"; "time")
type Role int
func (role Role) String() string { return []string{"Follower", "Candidate", "Leader"}[role] }
type Entry struct { Term int }
type Raft struct { me, currentTerm int; role Role; votedFor, commitIndex int; log []Entry; lastIncludedIndex, lastIncludedTerm int }
type KilledRaft Raft
func (rf *KilledRaft) killed() bool { return true }
${snippet}
${snippet.replace('*Raft', '*KilledRaft')}
func main() {
  (&KilledRaft{}).printState()
  (&Raft{0, 0, 0, -1, 0, []Entry{{0}}, 0, 0}).printState()
  (&Raft{0, 3, 2, 0, 2, []Entry{{0}, {1}, {1}, {2}}, 0, 0}).printState()
  (&Raft{0, 3, 2, 0, 2, []Entry{{1}, {2}}, 2, 1}).printState()
}`,
  },
  python: {
    file: 'main.py',
    args: ['main.py'],
    source: (snippet) => `${snippet}
from enum import Enum
from types import SimpleNamespace as Record
Role = Enum("Role", "FOLLOWER CANDIDATE LEADER")
print_state(Record(id=0, current_term=0, role=Role.FOLLOWER, voted_for=None, commit_index=0, log=[]))
log = [Record(term=term) for term in (1, 1, 2)]
print_state(Record(id=0, current_term=3, role=Role.LEADER, voted_for=0, commit_index=2, log=log))`,
  },
  java: {
    file: 'Main.java',
    args: ['-XX:TieredStopAtLevel=1', 'Main.java'],
    source: (snippet) => `import java.util.List;
record Main(int id, int currentTerm, Role role, Integer votedFor, int commitIndex, List<Entry> log) {
  enum Role { FOLLOWER, CANDIDATE, LEADER }
  record Entry(int term) {}
  ${snippet}
  public static void main(String[] args) {
    new Main(0, 0, Role.FOLLOWER, null, 0, List.of()).printState();
    new Main(0, 3, Role.LEADER, 0, 2, List.of(new Entry(1), new Entry(1), new Entry(2))).printState();
  }
}`,
  },
  rust: {
    file: 'main.rs',
    args: ['main.rs'],
    executable: 'main',
    source: (snippet) => `#[derive(Debug)]
enum Role { Follower, Leader }
struct Entry { term: u64 }
struct Raft { id: u64, current_term: u64, role: Role, voted_for: Option<u64>, commit_index: u64, log: Vec<Entry> }
impl Raft {
${snippet}
}
fn main() {
  Raft { id: 0, current_term: 0, role: Role::Follower, voted_for: None, commit_index: 0, log: vec![] }.print_state();
  let log = vec![Entry { term: 1 }, Entry { term: 1 }, Entry { term: 2 }];
  Raft { id: 0, current_term: 3, role: Role::Leader, voted_for: Some(0), commit_index: 2, log }.print_state();
}`,
  },
};

/** The timeout leaves time to install a toolchain. */
test.for(STATE_LINE_SNIPPETS)('the $label snippet prints state lines', { timeout: 600_000 }, (snippet, context) => {
  const toolchain = requireProgram(snippet.language, context);
  const { file, args, otherFiles = {}, executable, source } = PROGRAMS[snippet.language];
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-snippet-'));
  context.onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries({ ...otherFiles, [file]: source(snippet.code) }))
    writeFileSync(join(folder, name), text);
  let output = execFileSync(toolchain, args, { cwd: folder, encoding: 'utf8' });
  if (executable !== undefined) output = execFileSync(join(folder, executable), { encoding: 'utf8' });

  const { runs, notes } = readStateLines({ output: output.split(/\r?\n/) });
  const example = readStateLines({ example: [STATE_LINE_EXAMPLE] }).runs[0]!.observations[0];
  expect(notes).toEqual([]);
  expect(runs[0]!.observations).toMatchObject([
    { server: '0', term: 0, role: 'follower', votedFor: null, commitIndex: 0, log: { length: 0 } },
    { ...example, line: 2, time: expect.any(Number), mayNotBePersisted: false },
    ...(snippet.language === 'go' ? [{ log: { snapshotIndex: 2, snapshotTerm: 1, length: 1, terms: [2] } }] : []),
  ]);
});
