/**
 * Whether the URL has no link in its hash. This is a separate module so that such a page doesn't load the link reader.
 */
export const isEmptyHash = (hash: string): boolean => hash === '' || hash === '#';
