/**
 * Whether this page's server has a relay, which passes poll messages between the instructor and the phones. Every build
 * contains `relay.json`, so the request succeeds on a static host too, but only a relay serves it with `relay: true`.
 * The result is false while the server is unreachable, so a running poll should reconnect without calling this.
 */
export async function hasRelay(): Promise<boolean> {
  // `VITE_SINGLE` is set in the build that is a single HTML file.
  if (!import.meta.env.PROD || import.meta.env['VITE_SINGLE']) return false;
  try {
    const response = await fetch('relay.json', { cache: 'no-store' });
    return ((await response.json()) as { readonly relay?: unknown }).relay === true;
  } catch {
    return false;
  }
}
