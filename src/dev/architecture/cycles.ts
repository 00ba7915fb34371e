/** Finds import cycles between files and between folders. Tests and their helpers are ignored. */
import { isTestFile, pathInLayers, type SourceImport } from './imports.ts';

/** Maps each file or folder to the ones that it imports, with one example import for each edge. */
type ImportGraph = Map<string, Map<string, SourceImport>>;

/** Cycles between files that exist at run time. Type imports don't count. */
export function findFileCycles(imports: readonly SourceImport[]): string[] {
  const graph: ImportGraph = new Map();
  for (const anImport of importsBetweenSourceFiles(imports)) {
    if (!anImport.typeOnly) addEdge(graph, anImport.from, anImport.to, anImport);
  }
  return describeCycles(graph, nodesThatReachCycles(graph));
}

/**
 * Cycles that pass through a folder, at any depth. Type imports count. An import is an edge between two siblings (files or
 * folders) in the innermost folder that contains both files, so `a/x.ts -> types.ts -> a/y.ts` is a cycle through `a/`.
 */
export function findFolderCycles(imports: readonly SourceImport[]): string[] {
  const graph: ImportGraph = new Map();
  for (const anImport of importsBetweenSourceFiles(imports)) {
    const [from, to] = [segmentsOf(anImport.from), segmentsOf(anImport.to)];
    const depth = from.findIndex((segment, i) => segment !== to[i]) + 1;
    addEdge(graph, from.slice(0, depth).join(''), to.slice(0, depth).join(''), anImport);
  }
  const folders = [...graph.keys()].filter((node) => node.endsWith('/'));
  return describeCycles(graph, folders);
}

const segmentsOf = (path: string): string[] => pathInLayers(path).split(/(?<=\/)/);

const importsBetweenSourceFiles = (imports: readonly SourceImport[]): SourceImport[] =>
  imports.filter(({ from, isPackage }) => !isPackage && !isTestFile(from));

function addEdge(graph: ImportGraph, from: string, to: string, anImport: SourceImport): void {
  graph.set(from, (graph.get(from) ?? new Map()).set(to, anImport));
}

/** Repeatedly drops the nodes that import no remaining node, which is much faster than a search from each node. */
function nodesThatReachCycles(graph: ImportGraph, nodes = [...graph.keys()]): string[] {
  const remaining = new Set(nodes);
  const kept = nodes.filter((node) => [...graph.get(node)!.keys()].some((next) => remaining.has(next)));
  return kept.length === nodes.length ? kept : nodesThatReachCycles(graph, kept);
}

/** The shortest cycle through each of `starts`. A cycle is reported once, as the imports that form it. */
function describeCycles(graph: ImportGraph, starts: readonly string[]): string[] {
  const cycles = starts
    .map((start) => shortestCycle(graph, start).map(({ from, to }) => `${from} -> ${to}`))
    .filter((cycle) => cycle.length > 0);
  return [...new Set(cycles.map((cycle) => cycle.toSorted().join(', ')))];
}

function shortestCycle(graph: ImportGraph, start: string): readonly SourceImport[] {
  // A Map iterates over entries that are added during the loop, which makes this a breadth-first search.
  const paths = new Map<string, readonly SourceImport[]>([[start, []]]);
  for (const [node, path] of paths) {
    for (const [next, anImport] of graph.get(node) ?? []) {
      if (next === start) return [...path, anImport];
      if (!paths.has(next)) paths.set(next, [...path, anImport]);
    }
  }
  return [];
}
