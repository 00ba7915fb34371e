// npm runs this `prepare` script before it packs the package or installs it from a git URL. It builds the files to
// ship.
import { isDevelopmentInstall, repositoryRoot } from './setup/install.mjs';

if (!isDevelopmentInstall(process.env)) {
  const { buildPackage } = await import('./build/site.mjs');
  await buildPackage(repositoryRoot);
}
