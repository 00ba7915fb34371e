/** Command-line arguments that keep Chromium from spending CPU time on things that no test looks at. */
import { CHROMIUM_ARGUMENTS } from '#dev/browser/chromium.ts';

/** Chromium reads only the last `--disable-features`, so this repeats the list in Playwright's `chromiumSwitches.ts`. */
const FEATURES_THAT_PLAYWRIGHT_DISABLES = [
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'msEdgeUpdateLaunchServicesPreferredVersion',
  'msForceBrowserSignIn',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'TcpPortRandomizationWin',
  'ThirdPartyStoragePartitioning',
];

/** Unlike the headless shell, the full browser opens a window for each test, and these start extra renderers for it. */
const FEATURES_THAT_START_RENDERERS = [
  'InitialWebUI',
  'PreloadTopChromeWebUI',
  'SpareRendererForSitePerProcess',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxFullPopup',
  'WebUIOmniboxPopup',
  'WebUIReloadButton',
];

/** A test's page lives for seconds, so compiling code early or optimizing it rarely pays off. */
const V8_ARGUMENTS = [
  '--max-lazy',
  '--no-concurrent-sparkplug',
  '--invocation-count-for-maglev=8000',
  '--invocation-count-for-turbofan=60000',
  // Garbage is collected less often, and by one thread, because no core is free to help.
  '--min-semi-space-size=16',
  '--initial-old-space-size=300',
  '--single-threaded-gc',
  '--no-flush-bytecode',
];

export const TEST_CHROMIUM_ARGUMENTS: string[] = [
  ...CHROMIUM_ARGUMENTS,
  `--disable-features=${[...FEATURES_THAT_PLAYWRIGHT_DISABLES, ...FEATURES_THAT_START_RENDERERS].join()}`,
  '--disable-gpu',
  `--js-flags=${V8_ARGUMENTS.join(' ')}`,
];
