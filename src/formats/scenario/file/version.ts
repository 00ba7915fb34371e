/** What a reader should know of a run that another simulator may have made. '' for nothing. */
import { SIMULATOR_VERSION } from '../../../sim/state/types.ts';

export function versionNotice(made: number): string {
  if (made === SIMULATOR_VERSION) return '';
  return `This run was created with simulator version ${made}. The current version is ${SIMULATOR_VERSION}, so the run may play out differently.`;
}

/** Of a scenario as text, which need not be read for it. */
export function versionNoticeIn(text: string): string {
  const [, made] = /"simulatorVersion"\s*:\s*"?(\d+)/.exec(text) ?? [];
  return made === undefined ? '' : versionNotice(Number(made));
}
