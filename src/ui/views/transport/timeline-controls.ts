/** The parts of the playback controls that load together, after the first paint. */
export { RunOverview } from './RunOverview.tsx';
export { ZoomButtons } from './ZoomButtons.tsx';
