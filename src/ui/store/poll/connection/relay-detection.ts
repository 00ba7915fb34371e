/**
 * Whether this page's server has a relay, which passes poll messages between the instructor and the phones. Every build
 * contains `relay.json`, which the relay replaces, so the request succeeds on a static host too. The result is false
 * while the server is unreachable, so a poll that is already running should connect without asking.
 */
export async function hasRelay(): Promise<boolean> {
  if (!import.meta.env.PROD || import.meta.env['VITE_SINGLE']) return false;
  try {
    const response = await fetch('relay.json', { cache: 'no-store' });
    return ((await response.json()) as { readonly relay?: unknown }).relay === true;
  } catch {
    return false;
  }
}
