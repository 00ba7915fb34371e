/** The JSX runtime for the development server and tests. It wraps React's, so that a browser can translate the text. */
import { jsxDEV as reactJsxDEV } from 'react/jsx-dev-runtime';
import { type Props, translatableProps } from './translatable-props.ts';

export { Fragment, type JSX } from 'react/jsx-dev-runtime';

export const jsxDEV: typeof reactJsxDEV = (type, props, key, hasStaticChildren, ...source) => {
  const translatable = translatableProps(type, props as Props);
  // React reports an error if static children are not an array.
  return reactJsxDEV(type, translatable, key, hasStaticChildren && Array.isArray(translatable.children), ...source);
};
