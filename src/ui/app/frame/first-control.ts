import { focusPassively } from '../../kit/controls/index.ts';

/** Play; under the manual clock there is none. */
export const findFirstControl = () => document.getElementById('play') ?? document.getElementById('transport');

export const focusPlay = () => focusPassively(findFirstControl());
