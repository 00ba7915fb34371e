/** What there is to do, to turn and to watch: the registries of the simulator, for menus, forms and panels. */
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

/** A command as the views need it. */
export type CatalogCommand = CommandDefinition<CommandName>;

/** A safety property or an early check: its name and what must hold. */
export interface CatalogSafetyCheck {
  readonly id: CheckId;
  readonly label: string;
  readonly section: string;
  readonly statement: string;
}

export interface Catalog {
  readonly commands: readonly CatalogCommand[];
  readonly settings: readonly SettingDefinition[];
  /** What servers do beyond Figure 2, and what is known together. */
  readonly options: readonly OptionDefinition[];
  readonly presets: readonly OptionPreset[];
  /** How clients can read. */
  readonly readModes: readonly ReadModeDefinition[];
  /** In the order of the safety strip. */
  readonly checks: readonly CatalogSafetyCheck[];
}

export { MAX_SERVER_ID } from '../../sim/commands/params.ts';
export { MAX_CLIENTS } from '../../sim/settings/settings.ts';
export {
  isEarlyCheck,
  isFault,
  mainViolation,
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
