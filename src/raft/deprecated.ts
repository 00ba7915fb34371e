/** Names from the first release that the package still exports. Nothing in this repository uses them. */
import type { ReadMode } from './core/types.ts';
import { bootNewServer } from './persistence/recovery.ts';
import { type ConfigurationEntrySpec, type ConfigurationSpec, serverFromSpec, type ServerSpec } from './server-spec.ts';

/** @deprecated Use `bootNewServer`. */
export const bootNewcomer: typeof bootNewServer = bootNewServer;
/** @deprecated Use `serverFromSpec`. */
export const serverGiven: typeof serverFromSpec = serverFromSpec;
/** @deprecated Use `ServerSpec`. */
export type Given = ServerSpec;
/** @deprecated Use `ConfigurationEntrySpec`. */
export type GivenChange = ConfigurationEntrySpec;
/** @deprecated Use `ConfigurationSpec`. */
export type Members = ConfigurationSpec;
/** @deprecated Use `ReadMode`. */
export type ReadWay = ReadMode;
