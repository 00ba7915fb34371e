/** The published rules for sessions, reads and leases, asked about what a server did. */
import { termAt } from '../../../raft/core/log.ts';
import type { RuleId } from '../../../raft/catalog/index.ts';
import { rules } from '../../../raft/core/rules.ts';
import { serialOf } from '../../../raft/clients/sessions.ts';
import { acted, type FactReader, onMessage } from '../core/scene.ts';

export const AGAINST_CLIENTS: Partial<Record<RuleId, FactReader>> = {
  'CL-3': onMessage('ClientRequest', ({ command }, scene) => {
    const serial = serialOf(command);
    if (serial === null || !acted(scene, 'LR-1') || serialOf(scene.options.rules.logged(command)) !== null)
      return undefined;
    return { clientId: serial.clientId, sequenceNum: serial.sequenceNum };
  }),
  'RI-1': (scene) => {
    if (!acted(scene, 'RI-2') && !acted(scene, 'LL-3')) return undefined;
    const { currentTerm, log } = scene.after.persistent;
    return rules.mayReadIn(currentTerm, termAt(log, scene.after.volatile.commitIndex)) ? undefined : { currentTerm };
  },
  'RI-3': (scene, { heard = 0, needed = 0 }) =>
    acted(scene, 'RI-3') && !rules.stillLeads(heard, needed) ? { needed } : undefined,
  'LL-2': (scene) => {
    const { leases = false, stickiness = false } = scene.options;
    if (scene.command?.name === 'restart')
      return leases && stickiness && !scene.options.rules.waitsAfterRestart() ? { restarted: 1 } : undefined;
    return (acted(scene, 'LL-1') || acted(scene, 'LL-3')) && !rules.mayLease(stickiness) ? {} : undefined;
  },
};
