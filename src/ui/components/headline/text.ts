/** Shown in place of the headline until the run has loaded. */
export const LOADING_TEXT = 'Preparing the run…';
