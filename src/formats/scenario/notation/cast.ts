/** What the earlier lines of a story have introduced, which decides what the words of the next line mean. */
import { type ServerNames, serverNameOf } from '../../server-names.ts';
import { type LineStep, type Links, linksAfter, withNewServers, WORKING_LINKS } from './links.ts';

export interface Cast {
  /** One for each server that exists. */
  readonly names: ServerNames;
  readonly keys: readonly string[];
  readonly links: Links;
}

export const namesUpTo = (count: number, names: ServerNames = []): ServerNames =>
  Array.from({ length: count }, (_, i) => serverNameOf(names, i + 1));

export const firstCast = (count: number, names?: ServerNames): Cast => ({
  names: namesUpTo(count, names),
  keys: ['x'],
  links: WORKING_LINKS,
});

function serverCountAfterStep({ name, args }: LineStep, count: number): number {
  if (name === 'addServer' || name === 'replaceServer') return count + 1;
  return name === 'changeMembership'
    ? Math.max(count, ...([args['voters'], args['learners'] ?? []].flat() as number[]))
    : count;
}

/** `names` may also have the names of the servers that the step adds. */
export function castAfter(cast: Cast, step: LineStep, names: ServerNames = cast.names): Cast {
  const { key } = step.args;
  const count = serverCountAfterStep(step, cast.names.length);
  return {
    names: namesUpTo(count, names),
    keys:
      step.name === 'write' && typeof key === 'string' && !cast.keys.includes(key) ? [...cast.keys, key] : cast.keys,
    links: linksAfter(withNewServers(cast.links, cast.names.length, count), step, count),
  };
}
