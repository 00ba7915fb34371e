/** Returns 128 random bits as text. Unlike `randomUUID`, this also works on a page that is served over plain HTTP. */
export function createSecret(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}
