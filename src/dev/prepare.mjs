// npm runs this as `prepare`, before it packs the package or installs it from a git URL: neither has built files.
import { isDevelopmentInstall, root } from './setup/install.mjs';

if (!isDevelopmentInstall(process.env)) {
  const { buildPackage } = await import('./package/build.mjs');
  await buildPackage(`${root}/package/dist`);
}
