/** The pages in the main navigation, in order. 'run' is the Playground. */
export const MAIN_PAGES = ['run', 'learn', 'practice', 'teach', 'yourRaft'] as const;
