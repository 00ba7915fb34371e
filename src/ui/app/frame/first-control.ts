import { focusAsIfClicked } from '../../kit/controls/index.ts';

/** Returns the Play button, or the playback controls if the manual clock has replaced that button. */
export const findFirstControl = () => document.getElementById('play') ?? document.getElementById('playback');

/** Focuses that control passively, which means that the next key still counts as a shortcut for the page. */
export const focusPlay = () => focusAsIfClicked(findFirstControl());
