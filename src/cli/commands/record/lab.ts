/**
 * Finds the Go files of a student's MIT 6.5840 Raft lab that `raftarium record` needs to instrument. The tester is the
 * course's own test code.
 */
import { spawnSync } from 'node:child_process';
import { errorLine } from '../../escape-controls.mjs';
import { resolveUserPath } from '../../input.ts';
import { UsageError } from '../../options.ts';
import { findStruct, type GoFile, readGoFiles } from './go-source.ts';
import type { GoTestCommand } from './go-test-command.ts';

export interface Lab {
  readonly folder: string;
  readonly packageName: string;
  /** The files of the Raft package, without its tests. */
  readonly raftFiles: readonly GoFile[];
  /** Those of `raftFiles` that belong to the tester. */
  readonly testerFiles: readonly GoFile[];
  /** The files that may define Persister, the lab's stand-in for a disk. */
  readonly persisterFiles: readonly GoFile[];
  readonly rpcFiles: readonly GoFile[];
  readonly rpcImportPath: string;
}

export const unknownEditionError = (reason: string): UsageError =>
  new UsageError([
    `This edition of the lab cannot be recorded: ${reason}.`,
    'The recorder knows the 2021 to 2025 editions of MIT 6.5840. For any other, print state lines: see “raftarium log --help”.',
  ]);

/** Go 1.16 added `-overlay`, which builds with instrumented copies in place of the student's files. */
const MIN_GO_MINOR_VERSION = 16;

function runGo(go: string, args: readonly string[]): string {
  const { error, status, stdout, stderr } = spawnSync(go, args, { cwd: resolveUserPath('.'), encoding: 'utf8' });
  if (error !== undefined) {
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    throw new UsageError(
      isMissing
        ? `“${go}” was not found. Install Go from https://go.dev/dl/, and open a new terminal.`
        : `Cannot run ${go}: ${errorLine(error)}`,
    );
  }
  if (status === 0) return stdout;
  throw new UsageError([
    ...stderr.trimEnd().split('\n'),
    'Go cannot load the package. Run the command in the folder that has raft.go, and check that “go test” works there with this version of Go.',
  ]);
}

interface GoPackage {
  readonly importPath: string;
  readonly name: string;
  readonly folder: string;
  readonly fileNames: readonly string[];
}

const PACKAGE_TEMPLATE = '{{.ImportPath}}\t{{.Name}}\t{{.Dir}}{{range .GoFiles}}\t{{.}}{{end}}';

/** Lists everything that the package under test imports, and then that package itself. */
function listPackages({ go, packageName }: GoTestCommand): GoPackage[] {
  const lines = runGo(go, ['list', '-deps', '-f', PACKAGE_TEMPLATE, packageName]).trimEnd().split(/\r?\n/);
  return lines.map((line) => {
    const [importPath = '', name = '', folder = '', ...fileNames] = line.split('\t');
    return { importPath, name, folder, fileNames };
  });
}

export function findLab(command: GoTestCommand): Lab {
  const [version, minor] = /go1\.(\d+)/.exec(runGo(command.go, ['version'])) ?? [];
  if (Number(minor) < MIN_GO_MINOR_VERSION)
    throw new UsageError(`Recording needs Go 1.${MIN_GO_MINOR_VERSION} or later, but this is ${version}.`);

  const packages = listPackages(command);
  const filesOf = (wanted: RegExp): GoFile[] =>
    packages.filter(({ name }) => wanted.test(name)).flatMap(({ folder, fileNames }) => readGoFiles(folder, fileNames));
  const { folder, name, fileNames } = packages.at(-1)!;
  const raftFiles = readGoFiles(folder, fileNames);
  if (findStruct(raftFiles, 'Raft') === undefined)
    throw new UsageError(
      `The package ${name} has no struct named Raft. Run the command in the folder that has raft.go. The labs that build on Raft cannot be recorded.`,
    );
  const rpcPackage = packages.find((candidate) => candidate.name === 'labrpc');
  if (rpcPackage === undefined) throw unknownEditionError('it doesn’t use the package labrpc');
  if (packages.some((candidate) => candidate.name === 'sockrpc'))
    throw unknownEditionError('its tester runs each server in a separate process, as the 2026 edition does');
  return {
    folder,
    packageName: name,
    raftFiles,
    testerFiles: raftFiles.filter(({ code }) => /^func \(\w+ \*(?:config|rfsrv)\)/m.test(code)),
    persisterFiles: [...raftFiles, ...filesOf(/^tester$/)],
    rpcFiles: filesOf(/^labrpc$/),
    rpcImportPath: rpcPackage.importPath,
  };
}
