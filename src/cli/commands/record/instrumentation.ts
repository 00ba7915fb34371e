/**
 * Adds calls to the recorder, the Go package in `recorder/`, to copies of the files of a student's MIT 6.5840 lab,
 * which `go test -overlay` compiles in place of the originals. Every change stays within its line, so that messages and
 * stack traces keep their line numbers.
 */
import { basename, dirname, join } from 'node:path';
import { findClosingBracket, findStruct, type GoFile, toGoFile } from './go-source.ts';
import { type Lab, unknownEditionError } from './lab.ts';
import clusterSource from './recorder/cluster.go?raw';
import lockSource from './recorder/lock.go?raw';
import rpcSource from './recorder/rpc.go?raw';
import stateSource from './recorder/state.go?raw';
import valuesSource from './recorder/values.go?raw';

const RECORDER_FOLDER = 'raftariumrecorder';
const RECORDER_SOURCES = { clusterSource, lockSource, rpcSource, stateSource, valuesSource };

/** The changed files by path. */
class Patches {
  readonly files = new Map<string, GoFile>();

  /** Replaces every match of a global pattern outside comments and strings. Returns whether there was one. */
  replace(files: readonly GoFile[], pattern: RegExp, replacement: (match: RegExpExecArray) => string): boolean {
    let hasMatch = false;
    for (const original of files) {
      // `code` is `text` with spaces in place of comments and string contents, so positions are the same in both.
      const { path, text, code } = this.files.get(original.path) ?? original;
      const matches = [...code.matchAll(pattern)];
      if (matches.length === 0) continue;
      hasMatch = true;
      const patched = matches.reduceRight(
        (result, match) =>
          result.slice(0, match.index) + replacement(match) + result.slice(match.index + match[0].length),
        text,
      );
      this.files.set(path, toGoFile(path, patched));
    }
    return hasMatch;
  }

  replaceOrThrow(name: string, ...change: Parameters<Patches['replace']>): void {
    if (!this.replace(...change)) throw unknownEditionError(`${name} was not found`);
  }

  append(file: GoFile, code: string): void {
    this.files.set(file.path, toGoFile(file.path, `${(this.files.get(file.path) ?? file).text}\n${code}\n`));
  }
}

/** Matches the start of a method up to its brace. The groups are the receiver and the first two parameters. */
const methodStart = (type: string, name: string): RegExp =>
  new RegExp(`^func \\((\\w+) \\*${type}\\) ${name}\\((\\w*)[^,)]*,? *(\\w*)[^)]*\\) *\\{`, 'gm');

function patchNetwork(patches: Patches, { rpcFiles }: Lab): void {
  patches.replaceOrThrow(
    'reqMsg',
    rpcFiles,
    /^type reqMsg struct \{/gm,
    ([start]) => `${start} recorded *raftarium.RPC;`,
  );
  patches.replaceOrThrow(
    'ClientEnd.Call',
    rpcFiles,
    /^(func \((\w+) \*ClientEnd\) Call\((\w+) string, (\w+) [^)]*\)) bool \{/gm,
    ([, signature, end, method, args]) =>
      `${signature} (hasReply bool) { recorded := raftarium.Send(${end}.endname, ${method}, ${args}); ` +
      `defer func() { recorded.Return(hasReply) }();`,
  );
  patches.replaceOrThrow(
    'the request in ClientEnd.Call',
    rpcFiles,
    /\breqMsg\{(?<=raftarium\.Send\((?:(?!\n\})[^])*)/g,
    ([start]) => `${start}recorded: recorded,`,
  );
  patches.replaceOrThrow(
    'the call of the RPC handler',
    rpcFiles,
    /[\w.]+\.Call\(\[\]reflect\.Value\{([\w.]+), [^,]+, (\w+)\}\)/g,
    ([call, receiver, reply]) =>
      `req.recorded.Receive(${receiver}.Interface()); ${call}; req.recorded.Reply(${reply}.Interface())`,
  );
  patches.replaceOrThrow(
    'Network.Enable',
    rpcFiles,
    methodStart('Network', 'Enable'),
    ([start, , endName, isEnabled]) => `${start} raftarium.Enable(${endName}, ${isEnabled});`,
  );
  patches.replaceOrThrow(
    'Network.DeleteServer',
    rpcFiles,
    methodStart('Network', 'DeleteServer'),
    ([start, network, name]) => `${start} defer raftarium.Crash(${network}.done, ${name});`,
  );
  patches.replaceOrThrow(
    'Network.Cleanup',
    rpcFiles,
    methodStart('Network', 'Cleanup'),
    ([start, network]) => `${start} raftarium.End(${network}.done);`,
  );
  patches.append(
    findStruct(rpcFiles, 'ClientEnd')!.file,
    `func RaftariumStart(ends []*ClientEnd, id int, persister interface{}, applyCh interface{}) *raftarium.Server {
	var names []interface{}
	for _, end := range ends {
		names = append(names, end.endname)
	}
	return raftarium.Start(ends[0].done, id, names, persister, applyCh)
}`,
  );
}

function patchTester(patches: Patches, { raftFiles, testerFiles, persisterFiles }: Lab): void {
  patches.replaceOrThrow(
    'Persister.Save',
    persisterFiles,
    methodStart('Persister', 'Save\\w*'),
    ([start, persister]) => `${start} raftarium.Save(${persister});`,
  );
  patches.replaceOrThrow(
    'the tester’s loop over applyCh',
    testerFiles,
    /\bfor (\w+) := range applyCh \{/g,
    ([start, message]) => `${start} raftarium.Apply(applyCh, ${message});`,
  );
  patches.replace(raftFiles, methodStart('Raft', 'Kill'), ([start, raft]) => `${start} raftarium.Kill(${raft});`);
}

/** Returns the name of the Raft struct's main mutex, if it has one. */
export function findMutex(files: readonly GoFile[]): { readonly name: string; readonly type: string } | undefined {
  const mutexes = findStruct(files, 'Raft')!.fields.filter(
    ({ name, type }) => /^\w+\.\w*Mutex$/.test(type) && !type.endsWith(`.${name}`),
  );
  return mutexes.find(({ name }) => name === 'mu') ?? mutexes[0];
}

/** Gives the mutex a type that tells the recorder when it is locked and unlocked. */
function patchMutex(patches: Patches, { raftFiles }: Lab, { name, type }: { name: string; type: string }): void {
  const { file, start, end } = findStruct(raftFiles, 'Raft')!;
  const embeddedField = type.split('.')[1]!;
  patches.replace([file], new RegExp(`\\b${name}\\s+${type}\\b`, 'g'), (match) =>
    match.index > start && match.index < end ? `${name} raftariumMutex` : match[0],
  );
  patches.replace(raftFiles, new RegExp(`(?<=\\b${name}:\\s*)${type}\\{\\}`, 'g'), ({ 0: value, index, input }) => {
    const literal = [...input.slice(0, index).matchAll(/\bRaft\{/g)].at(-1);
    return literal !== undefined && findClosingBracket(input, literal.index) > index
      ? `raftariumMutex{${embeddedField}: ${value}}`
      : value;
  });
  patches.replace(raftFiles, new RegExp(`\\brf\\.${name}(?=\\s*=[^=])`, 'g'), ([field]) => `${field}.${embeddedField}`);
  // A condition variable needs the whole mutex, but other functions expect the original type.
  patches.replace(
    raftFiles,
    new RegExp(`(?<!NewCond\\(\\s*|\\bL\\s*[:=]\\s*|Cond\\{)&rf\\.${name}\\b`, 'g'),
    ([pointer]) => `${pointer}.${embeddedField}`,
  );
  patches.append(
    file,
    `//line raftarium.go:1
type raftariumMutex struct { ${type}; recorder raftarium.Lock }
func (m *raftariumMutex) Lock() { m.${embeddedField}.Lock(); m.recorder.Locked() }
func (m *raftariumMutex) Unlock() { m.recorder.Unlocking(); m.${embeddedField}.Unlock() }
type raftariumState = raftarium.State`,
  );
}

function patchMake(patches: Patches, { raftFiles }: Lab, mutexName: string | undefined): void {
  const watchStatement =
    mutexName === undefined ? '' : `server.Watch(&rf.${mutexName}.recorder, &rf.${mutexName}, rf.raftariumState);`;
  patches.replaceOrThrow(
    'Make(peers, me, persister, applyCh)',
    raftFiles,
    /^(func Make\(\s*(\w+) \[\]\*(\w+)\.ClientEnd,\s*(\w+) int,\s*(\w+) [^,]+,\s*(\w+) chan[^,)]+,?\s*\)) ([\w.*]+) \{/gm,
    ([, signature, peers, rpcPackage, me, persister, applyCh, result]) =>
      `${signature} (raftariumResult ${result}) { defer func(server *raftarium.Server) { ` +
      `if rf, _ := interface{}(raftariumResult).(*Raft); rf != nil { server.Attach(rf); ${watchStatement} } ` +
      `}(${rpcPackage}.RaftariumStart(${peers}, ${me}, ${persister}, ${applyCh}));`,
  );
}

/**
 * Returns the text of each file to replace or add, by its path. `stateFile` has the Go function that reads a server's
 * Raft state. Without it, only events such as RPCs and crashes are recorded.
 */
export function instrument(lab: Lab, stateFile: { path: string; text: string } | null): Map<string, string> {
  const patches = new Patches();
  const mutex = stateFile === null ? undefined : findMutex(lab.raftFiles);
  // The mutex comes first, because it is found by its position in the unchanged file.
  if (mutex !== undefined) patchMutex(patches, lab, mutex);
  patchMake(patches, lab, mutex?.name);
  patchNetwork(patches, lab);
  patchTester(patches, lab);

  const importPath = `${dirname(lab.rpcImportPath)}/${RECORDER_FOLDER}`;
  const overlay = new Map<string, string>();
  for (const { path, text, code } of patches.files.values()) {
    const { 0: clause, index } = /\bpackage \w+/.exec(code)!;
    const importClause = /\braftarium\./.test(code) ? `; import raftarium "${importPath}"` : '';
    const header = text.slice(0, index).replace(/^\uFEFF/, '');
    const body = text.slice(index + clause.length);
    overlay.set(path, `${header}/*line ${path}:${header.split('\n').length}:1*/${clause}${importClause}${body}`);
  }
  const recorderFolder = join(dirname(dirname(lab.rpcFiles[0]!.path)), RECORDER_FOLDER);
  for (const [name, source] of Object.entries(RECORDER_SOURCES))
    overlay.set(join(recorderFolder, `${name}.go`), source);
  if (stateFile !== null) {
    // The function may read a field that another lock guards, which must not count as the lab's own data race.
    const text = stateFile.text.replace(/^func /m, (word, position: number) => {
      const line = stateFile.text.slice(0, position).split('\n').length;
      return `//go:norace\n//line ${stateFile.path}:${line}:1\n${word}`;
    });
    overlay.set(join(lab.folder, `raftarium_${basename(stateFile.path)}`), `//line ${stateFile.path}:1:1\n${text}`);
  }
  return overlay;
}
