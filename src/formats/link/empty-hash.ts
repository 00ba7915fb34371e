/**
 * Whether the URL's hash is empty, and so names no run or page to open. This is a separate module so that such a URL
 * doesn't load the code that parses hashes.
 */
export const isEmptyHash = (hash: string): boolean => hash === '' || hash === '#';
