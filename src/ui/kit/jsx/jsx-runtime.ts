/**
 * The compiler turns JSX into calls of `jsx` and `jsxs`. These versions give each text an element of its own, because
 * React otherwise breaks when a browser translates the page and replaces its text nodes.
 */
import type { ElementType, Key, ReactElement } from 'react';
import { jsx as reactJsx, jsxs as reactJsxs } from 'react/jsx-runtime';
import { type Props, translatableProps } from './translatable-props.ts';

export { Fragment, type JSX } from 'react/jsx-runtime';

export const jsx = (type: ElementType, props: Props, key?: Key): ReactElement =>
  reactJsx(type, translatableProps(type, props), key);

export const jsxs = (type: ElementType, props: Props, key?: Key): ReactElement =>
  reactJsxs(type, translatableProps(type, props), key);
