/** The ids of all rules, without what is said about them, which would travel with every scenario. */
import type { RuleId } from '../../../raft/catalog/index.ts';

export const RULE_NAMES = [
  ...(['PS-1', 'PS-2', 'PS-3', 'PS-4', 'PS-5', 'PS-6'] as const),
  ...(['TM-1', 'TM-2', 'TM-3', 'TM-4', 'RO-1', 'RO-2', 'RO-3'] as const),
  ...(['RV-1', 'RV-2', 'RV-3', 'RV-4', 'RV-5', 'RV-6'] as const),
  ...(['EL-1', 'EL-2', 'EL-3', 'EL-4', 'EL-5', 'EL-6', 'EL-7', 'EL-8'] as const),
  ...(['AE-1', 'AE-2', 'AE-3', 'AE-4', 'AE-5', 'AE-6', 'AE-7', 'AE-8', 'AE-9'] as const),
  ...(['LR-1', 'LR-2', 'LR-3', 'LR-4', 'LR-5', 'LR-6', 'LR-7'] as const),
  ...(['CM-1', 'CM-2', 'CM-3', 'AP-1', 'AP-2'] as const),
  ...(['SN-1', 'SN-2', 'SN-3', 'SN-4', 'SN-5', 'SN-6', 'SN-7', 'SN-8', 'SN-9', 'SN-10'] as const),
  ...(['PV-1', 'PV-2', 'PV-3', 'PV-4', 'PV-5', 'PV-6', 'PV-7'] as const),
  ...(['CQ-1', 'CQ-2', 'CQ-3', 'CQ-4', 'LT-1', 'LT-2', 'LT-3', 'LT-4'] as const),
  ...(['MC-1', 'MC-2', 'MC-3', 'MC-4', 'MC-5', 'MC-6', 'MC-7'] as const),
  ...(['MC-8', 'MC-9', 'MC-10', 'MC-11', 'MC-12', 'MC-13', 'MC-14'] as const),
  ...(['JC-1', 'JC-2', 'JC-3', 'JC-4', 'JC-5', 'LN-1', 'LN-2', 'LN-3', 'LN-4'] as const),
  ...(['CL-1', 'CL-2', 'CL-3', 'CL-4', 'CL-5', 'CL-6', 'CL-7'] as const),
  ...(['RI-1', 'RI-2', 'RI-3', 'RI-4', 'RI-5', 'RI-6', 'LL-1', 'LL-2', 'LL-3', 'LT-5'] as const),
] as const satisfies readonly RuleId[];
