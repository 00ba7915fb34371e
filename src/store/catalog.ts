/** What there is to do, to turn and to watch: the registries of the simulator, for menus, forms and panels. */
import {
  type CheckId,
  CHECKS,
  COMMANDS,
  type CommandDefinition,
  type Dial,
  DIALS,
  type Option,
  OPTIONS,
  type Preset,
  PRESETS,
  type Way,
  WAYS,
} from '../sim/index.ts';

/** A command as the views need it. */
export type CatalogCommand = Omit<CommandDefinition, 'possible' | 'apply' | 'problem'>;

/** A safety property or an early check: its name and what must hold. */
export interface CatalogCheck {
  readonly id: CheckId;
  readonly label: string;
  readonly section: string;
  readonly statement: string;
}

export interface Catalog {
  readonly commands: readonly CatalogCommand[];
  readonly dials: readonly Dial[];
  /** What servers do beyond Figure 2, and what is known together. */
  readonly options: readonly Option[];
  readonly presets: readonly Preset[];
  /** How clients can read. */
  readonly ways: readonly Way[];
  /** In the order of the safety strip. */
  readonly checks: readonly CatalogCheck[];
}

export { LAST_SERVER } from '../sim/commands/define.ts';
export { MOST_CLIENTS } from '../sim/dials.ts';
export { isEarlyCheck, isFault, mainViolation, presetOf, protectsLeader } from '../sim/index.ts';

export const catalog: Catalog = {
  commands: COMMANDS,
  dials: DIALS,
  options: OPTIONS,
  presets: PRESETS,
  ways: WAYS,
  checks: CHECKS,
};
