import { PACKAGE_POINTER_FILE, type PackagePointer } from '../../../formats/site-package.ts';

/** Where a visitor of this page gets the `raftarium` command. */
export type CliSource =
  | { readonly kind: 'site'; readonly packageUrl: string }
  /** From a clone of the repository, because the development server and the single-file build offer no package. */
  | { readonly kind: 'clone' }
  | { readonly kind: 'unreachable' };

/**
 * Fetches the file that names the site's current package. The name is not built in, because a page from the offline
 * cache can be older than the site, which then no longer has the package of the page's version.
 */
export async function findCliSource(): Promise<CliSource> {
  if (!import.meta.env.PROD || import.meta.env['VITE_SINGLE']) return { kind: 'clone' };
  try {
    const response = await fetch(PACKAGE_POINTER_FILE, { cache: 'no-store' });
    const { package: name } = (await response.json()) as Partial<PackagePointer>;
    if (name === undefined) return { kind: 'unreachable' };
    return { kind: 'site', packageUrl: new URL(name, location.origin + location.pathname).href };
  } catch {
    return { kind: 'unreachable' };
  }
}
