import { hash } from 'node:crypto';
import type { CSSModulesOptions } from 'vite';

/** Six hex digits are enough, because two style sheets collide only if they also share a class name. */
const HASH_LENGTH = 6;

/**
 * Names a class after itself and its style sheet. Vite's default also appends the line number, which compresses badly.
 * The app and the HTML that is prerendered into index.html must use the same names.
 */
export const CSS_MODULES: CSSModulesOptions = {
  generateScopedName: (name, _file, css) => `_${name}_${hash('sha256', css).slice(0, HASH_LENGTH)}`,
};
