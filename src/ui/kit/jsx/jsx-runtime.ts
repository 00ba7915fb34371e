/**
 * The compiler turns JSX into calls of these. They wrap React's own, so that a browser can translate the page's text.
 */
import type { ElementType, Key, ReactElement } from 'react';
import { jsx as reactJsx, jsxs as reactJsxs } from 'react/jsx-runtime';
import { type Props, translatableProps } from './translatable-props.ts';

export { Fragment, type JSX } from 'react/jsx-runtime';

export const jsx = (type: ElementType, props: Props, key?: Key): ReactElement =>
  reactJsx(type, translatableProps(type, props), key);

export const jsxs = (type: ElementType, props: Props, key?: Key): ReactElement =>
  reactJsxs(type, translatableProps(type, props), key);
