/** The notices about the browser's storage. They are separate from the store's text, which the poll page doesn't need. */
export const storageText = {
  unavailable: 'Browser storage is unavailable, so this run will be lost when you close the page.',
  unreadable: (key: string) =>
    `Some saved data could not be read and was ignored. A copy is in browser storage under “${key}”.`,
} as const;
