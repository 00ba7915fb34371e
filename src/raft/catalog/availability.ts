/** The rules for PreVote, CheckQuorum, leader stickiness and leadership transfer. */
import { availability, type RuleEntry } from './define.ts';

export const AVAILABILITY_RULES = {
  'PV-1': availability('diss. §9.6', 'A server asks whether it would be elected before it begins a term.'),
  'PV-2': availability(
    'diss. §9.6',
    'It hears yes from those who could vote for it and have not heard a leader lately.',
  ),
  'PV-3': availability(
    'diss. §9.6',
    'The question and a yes to it change nobody’s term.',
    'Neither is a message of the term that it names.',
  ),
  'PV-4': availability('diss. §9.6', 'When a majority says yes, the election begins. A yes is not yet a vote.'),
  'PV-5': availability(
    'diss. §9.6',
    'Who hears a leader of its term stops asking.',
    'Reported as RO-2, like the end of a candidacy.',
  ),
  'PV-6': availability(
    'diss. §3.10',
    'An election that the leader asks for needs no question before it.',
    'TimeoutNow begins the election itself.',
  ),
  'PV-7': availability(
    '§5.1, diss. §3.3',
    'A leader of an earlier term is answered, so a server in a newer one is not left out.',
    'Every refusal names the term of the server that refuses (AE-1).',
  ),
  'CQ-1': availability('diss. §6.2', 'A leader that no majority has answered for an election timeout steps down.'),
  'CQ-2': availability(
    'diss. §6.2',
    'Each check begins a new count, in which the leader counts itself.',
    'The count is a part of CQ-1 and is reported with it.',
  ),
  'CQ-3': availability(
    '§6, diss. §4.2.3',
    'Who heard a leader within the shortest election timeout ignores other candidates.',
  ),
  'CQ-4': availability(
    'diss. §6.2',
    'PreVote and loyal voters need CheckQuorum, or a leader cut off from most can block all.',
    'A demand on whoever chooses the options. It was found after the dissertation (Howard and Abraham, 2020).',
  ),
  'LT-1': availability('diss. §3.10', 'A leader that hands over takes no more commands.'),
  'LT-2': availability('diss. §3.10', 'It first brings the log of its successor level with its own.'),
  'LT-3': availability('diss. §3.10', 'Then the successor starts an election at once, and loyal voters let it.'),
  'LT-4': availability('diss. §3.10', 'If nobody has taken over after an election timeout, the leader leads on.'),
} as const satisfies Record<string, RuleEntry>;
