/** The pages in the main navigation, in order. 'run' is the Playground, where the user controls a cluster. */
export const MAIN_PAGES = ['run', 'learn', 'practice', 'teach', 'yourRaft'] as const;
