// Installs Chromium without any npm package, so that this can run during `npm ci`. If it fails, the browser tests try
// the other ways.
import { CHROMIUM_VARIABLE, installHeadlessShell, systemBrowsers } from './chromium.mjs';

if (!process.env[CHROMIUM_VARIABLE] && systemBrowsers().length === 0) installHeadlessShell();
