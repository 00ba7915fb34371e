import type { FormatReader } from '../observation.ts';
import { createRecordingReader } from './recording/reader.ts';

/** A line goes to one reader after the other, until a reader accepts it. The more specific formats come first. */
export const READER_FACTORIES: readonly ((fileNames: readonly string[]) => FormatReader)[] = [
  createRecordingReader,
  // etcd trace
  // state lines
  // etcd
  // hashicorp
];
