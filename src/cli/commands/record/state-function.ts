/**
 * Guesses which fields of the `Raft` struct in a student's Go code hold the state of Figure 2, and writes a Go function
 * that copies those fields from `rf` to the struct `s`.
 */
import { findStruct, type GoField, type GoFile, listGlobalValues, resolveType } from './go-source.ts';

/** A field of the Raft struct, or of a struct inside it. */
interface Variable extends GoField {
  /** Such as `rf.log.entries`. */
  readonly expression: string;
}

/** Each pattern is matched against an expression in lowercase, without underscores. The first that matches counts. */
const PATTERNS = {
  term: [/\.cur\w*term$/, /^rf\.(?:\w*state\.)?term$/],
  votedFor: [/\.voted?(?:for|to)\w*$/, /\.vote$/],
  role: [/\.(?:role|state|status)$/, /\.\w*(?:role|state|status|identity|mode|type)$/],
  isLeader: [/\.(?:is|am)?leader$/],
  commitIndex: [/\.commit(?:t?ed)?(?:index|idx)$/, /\.(?:last)?commit\w*$/],
  snapshotIndex: [
    /\.lastinclu\w*(?:index|idx)$/,
    /\.(?!pending|waiting)\w*(?:snap|sspoint|compact)\w*\.?\w*(?:index|idx)$/,
    /\.(?:log)?(?:offset|index0|base(?:index)?|startindex)$/,
  ],
  snapshotTerm: [/\.lastinclu\w*term$/, /\.(?!pending|waiting)\w*(?:snap|sspoint|compact|base)\w*\.?\w*term$/],
  nextIndex: [/\.next\w*$/],
  matchIndex: [/\.match\w*$/],
  entryTerm: [/\.term$/, /\.(?!snap)\w*term\w*$/],
  entryIndex: [/\.(?:log)?(?:index|idx)$/, /\.(?:command|entry)index$/],
  entryCommand: [/\.(?:command|cmd|data|op|value)$/],
};

const MAX_NESTING = 2;
const isInteger = (type: string): boolean => /^(?:u?int\d*|atomic\.U?[Ii]nt\d+)$/.test(type);
const isList = (type: string): boolean => /^(?:map)?\[/.test(type);

function listVariables(files: readonly GoFile[], typeName: string, prefix: string, depth = 0): Variable[] {
  const directFields = (findStruct(files, typeName.replace('*', ''))?.fields ?? []).map(({ name, type }) => ({
    name,
    type: resolveType(files, type),
    expression: `${prefix}.${name}`,
  }));
  const nested = directFields
    .filter(({ type }) => depth < MAX_NESTING && !/^\*?(?:Raft|Persister)$/.test(type))
    .flatMap(({ type, expression }) => listVariables(files, type, expression, depth + 1));
  return [...directFields, ...nested];
}

function findVariable(
  variables: readonly Variable[],
  meaning: keyof typeof PATTERNS,
  hasType: (type: string) => boolean = isInteger,
): Variable | undefined {
  const candidates = variables.filter(({ type }) => hasType(type));
  return PATTERNS[meaning]
    .map((pattern) => candidates.find(({ expression }) => pattern.test(expression.toLowerCase().replaceAll('_', ''))))
    .find((variable) => variable !== undefined);
}

const goValueOf = ({ expression, type }: Variable): string =>
  type.startsWith('atomic.') ? `${expression}.Load()` : expression;

const goIntOf = (variable: Variable): string => `int(${goValueOf(variable)})`;

const listElementFields = (files: readonly GoFile[], list: Variable, prefix: string): Variable[] =>
  list.type.startsWith('[]') ? listVariables(files, list.type.slice(2), prefix, MAX_NESTING - 1) : [];

/** A value that wasn't found becomes a comment, so that the function compiles and shows what is missing. */
const goAssignment = (field: string, value: string | undefined): string =>
  value === undefined ? `// s.${field} = ... (not found in the struct)` : `s.${field} = ${value}`;

function roleLines(files: readonly GoFile[], variables: readonly Variable[]): string[] {
  const role = findVariable(variables, 'role', (type) => isInteger(type) || type === 'string' || type === 'byte');
  const globals = listGlobalValues(files);
  function goRoleTest(roleWord: string): string | undefined {
    if (role === undefined) return undefined;
    const namePattern = new RegExp(
      `^(?:\\w{0,2}|\\w*(?:role|state|status|raft|server|node)_?)${roleWord}[rs]?_?(?:role|state)?$`,
      'i',
    );
    // Constants for debug logging have similar names, such as dLeader, so prefer a global that the code uses with the role field.
    const candidates = globals.filter((global) => namePattern.test(global));
    const isUsedAsRole = (global: string): boolean =>
      files.some(({ code }) => new RegExp(`\\b${role.name}\\s*(?:[=!]?=|:)\\s*${global}\\b`).test(code));
    const constant = candidates.find(isUsedAsRole) ?? candidates.find((global) => !/^d[A-Z]/.test(global));
    if (constant === undefined) {
      const literal = new RegExp(`\\.${role.name}\\s*=\\s*("${roleWord}"|"${roleWord[0]}")`, 'i');
      const value = files.map(({ text }) => literal.exec(text)?.[1]).find((found) => found !== undefined);
      return value && `${role.expression} == ${value}`;
    }
    return role.type === 'string' ? `${role.expression} == ${constant}` : `${goIntOf(role)} == int(${constant})`;
  }
  const isLeaderField = findVariable(variables, 'isLeader', (type) => type === 'bool');
  return [
    goAssignment('IsLeader', goRoleTest('leader') ?? isLeaderField?.expression),
    goAssignment('IsCandidate', goRoleTest('candidate')),
  ];
}

function logLines(files: readonly GoFile[], variables: readonly Variable[]): string[] {
  const lists = variables
    .map((list) => ({ list, fields: listElementFields(files, list, 'entry') }))
    .filter(({ fields }) => findVariable(fields, 'entryTerm') !== undefined);
  const { list, fields } = lists.find((found) => /log|entries/i.test(found.list.name)) ?? lists[0] ?? {};
  if (list === undefined || fields === undefined)
    return ['// The log was not found in the struct. For each entry, call s.AddEntry(term, command).'];

  const term = findVariable(fields, 'entryTerm')!;
  const index = findVariable(fields, 'entryIndex');
  const command =
    findVariable(fields, 'entryCommand', () => true) ?? fields.find(({ type }) => /^(?:any|interface)\b/.test(type));
  const addEntry = `s.AddEntry(${goIntOf(term)}, ${command?.expression ?? 'nil'})`;
  const loop = (body: readonly string[]): string[] => [
    `for _, entry := range ${list.expression} {`,
    ...body.map((line) => `\t${line}`),
    '}',
  ];
  const snapshotIndex = findVariable(variables, 'snapshotIndex');
  const snapshotTerm = findVariable(variables, 'snapshotTerm');
  const snapshotLines = [
    ...(snapshotIndex ? [`s.SnapshotIndex = ${goIntOf(snapshotIndex)}`] : []),
    ...(snapshotTerm ? [`s.SnapshotTerm = ${goIntOf(snapshotTerm)}`] : []),
  ];
  const hasSnapshots = files.some(({ code }) => /\bfunc\s*\([^)]*\)\s*\w*(?<!Cond)InstallSnap/i.test(code));
  if (index === undefined || (snapshotIndex === undefined && !hasSnapshots))
    return [
      ...snapshotLines,
      's.MayHavePlaceholder = true // Skips a first entry that is a dummy.',
      ...loop([addEntry]),
    ];
  const takeSnapshot = `s.SnapshotIndex, s.SnapshotTerm = ${goIntOf(index)}, ${goIntOf(term)}`;
  if (snapshotIndex !== undefined)
    return [
      ...snapshotLines,
      ...loop([`if ${goIntOf(index)} > s.SnapshotIndex && ${goIntOf(term)} > 0 {`, `\t${addEntry}`, '}']),
    ];
  return [
    `for i, entry := range ${list.expression} {`,
    '\tif i == 0 { // The first entry stands for the snapshot.',
    `\t\t${takeSnapshot}`,
    '\t} else {',
    `\t\t${addEntry}`,
    '\t}',
    '}',
  ];
}

function peerLines(files: readonly GoFile[], variables: readonly Variable[]): string[] {
  const isIntegerList = (type: string): boolean => isList(type) && /\]u?int\d*$/.test(type);
  const forEachPeer = (lists: readonly string[], next: string, match: string): string[] => [
    `for i := 0; s.IsLeader && ${lists.map((list) => `i < len(${list})`).join(' && ')}; i++ {`,
    `\ts.AddPeer(${next}, ${match})`,
    '}',
  ];
  const next = findVariable(variables, 'nextIndex', isIntegerList)?.expression;
  const match = findVariable(variables, 'matchIndex', isIntegerList)?.expression;
  if (next !== undefined && match !== undefined)
    return forEachPeer([next, match], `int(${next}[i])`, `int(${match}[i])`);
  // A list of pointers may have nil for the leader itself.
  for (const list of variables.filter(({ type }) => !type.includes('*'))) {
    const fields = listElementFields(files, list, `${list.expression}[i]`);
    const [nextField, matchField] = [findVariable(fields, 'nextIndex'), findVariable(fields, 'matchIndex')];
    if (nextField && matchField) return forEachPeer([list.expression], goIntOf(nextField), goIntOf(matchField));
  }
  return ['// nextIndex was not found in the struct. For each server, call s.AddPeer(nextIndex, matchIndex).'];
}

/** Returns the Go code of the function. `files` are the student's own. */
export function guessStateFunction(files: readonly GoFile[]): string {
  const variables = listVariables(files, 'Raft', 'rf');
  const integerLine = (field: string, meaning: keyof typeof PATTERNS): string => {
    const variable = findVariable(variables, meaning);
    return goAssignment(field, variable && goIntOf(variable));
  };
  const body = [
    integerLine('Term', 'term'),
    integerLine('VotedFor', 'votedFor'),
    ...roleLines(files, variables),
    integerLine('CommitIndex', 'commitIndex'),
    ...logLines(files, variables),
    ...peerLines(files, variables),
  ];
  return ['func (rf *Raft) raftariumState(s *raftariumState) {', ...body.map((line) => `\t${line}`), '}'].join('\n');
}
