/** How long the texts of a story may be, for its schema and for whoever writes them on the page. */
export const STORY_LIMITS = { title: 120, note: 2000, question: 500, answers: 8, answer: 300, because: 1000 } as const;
