import { focusAsIfClicked } from '../../kit/controls/index.ts';

/** Returns the Play button, or the playback controls if they have none because the user chooses each event by hand. */
export const findFirstControl = () => document.getElementById('play') ?? document.getElementById('playback');

/** Focuses that control as a click would, so that the next key still counts as a shortcut for the page. */
export const focusPlay = () => focusAsIfClicked(findFirstControl());
