/**
 * The page shows commands, conditions and checks by their words and never carries them out: the worker does. Each is one file
 * all the same, so what only the simulation calls is left out here, with all that it imports.
 */
import type { Plugin, Rolldown } from 'vite';

const REGISTRY = /\/src\/sim\/(commands|conditions|checks)\/[\w-]+\.ts$/;
const FUNCTIONS = /^(possible|apply|holds|watch)$/;

export const registries: Plugin = {
  name: 'registries',
  apply: 'build',
  enforce: 'post',
  transform: {
    filter: { id: REGISTRY },
    handler(code) {
      const functions = this.parse(code).body.flatMap((statement) => functionsIn(statement));
      return functions.reduceRight(
        (text, [from, to]) => text.slice(0, from) + text.slice(to).replace(/^\s*,/, ''),
        code,
      );
    },
  },
};

/** Where they stand in `export const crash = defineCommand({ ... })`, or without the call. */
function functionsIn(
  statement: ReturnType<ThisParse>['body'][number],
): readonly (readonly [from: number, to: number])[] {
  const declared = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
  if (declared?.type !== 'VariableDeclaration') return [];
  return declared.declarations.flatMap(({ init }) => {
    const definition = init?.type === 'CallExpression' ? init.arguments[0] : init;
    if (definition?.type !== 'ObjectExpression') return [];
    return definition.properties.flatMap((property) =>
      property.type === 'Property' && property.key.type === 'Identifier' && FUNCTIONS.test(property.key.name)
        ? [[property.start, property.end] as const]
        : [],
    );
  });
}

type ThisParse = Rolldown.PluginContext['parse'];
