/** The simulator's registries of commands, settings, options and safety checks, for menus, forms and panels. */
import {
  type CheckId,
  CHECKS,
  type CommandDefinition,
  type CommandName,
  COMMANDS,
  type OptionDefinition,
  type OptionPreset,
  OPTIONS,
  PRESETS,
  READ_MODES,
  type ReadModeDefinition,
  type SettingDefinition,
  SETTINGS,
} from '../../sim/index.ts';

export type CatalogCommand = CommandDefinition<CommandName>;

/**
 * The name and statement of a safety property from Figure 3, or of an early check, which is a stricter check that can
 * fail while all of those properties still hold.
 */
export interface CatalogSafetyCheck {
  readonly id: CheckId;
  readonly label: string;
  readonly section: string;
  readonly statement: string;
}

export interface Catalog {
  readonly commands: readonly CatalogCommand[];
  readonly settings: readonly SettingDefinition[];
  /** The protocol options beyond Figure 2 of the paper. `presets` are named combinations of them. */
  readonly options: readonly OptionDefinition[];
  readonly presets: readonly OptionPreset[];
  readonly readModes: readonly ReadModeDefinition[];
  /** In the order in which the UI lists them. */
  readonly checks: readonly CatalogSafetyCheck[];
}

export { MAX_SERVER_ID } from '../../sim/commands/params.ts';
export { MAX_CLIENTS } from '../../sim/settings/settings.ts';
export {
  isEarlyCheck,
  isFault,
  mostSevereViolation,
  needsCheckQuorum,
  presetOf,
  preventsDisruptiveServers,
} from '../../sim/index.ts';

export const catalog: Catalog = {
  commands: COMMANDS,
  settings: SETTINGS,
  options: OPTIONS,
  presets: PRESETS,
  readModes: READ_MODES,
  checks: CHECKS,
};
