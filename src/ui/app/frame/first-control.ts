import { focusPassively } from '../../kit/controls/index.ts';

/** Returns the Play button, or the playback controls if the manual clock has replaced that button. */
export const findFirstControl = () => document.getElementById('play') ?? document.getElementById('transport');

export const focusPlay = () => focusPassively(findFirstControl());
