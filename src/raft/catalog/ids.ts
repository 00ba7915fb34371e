/** Names for the ids of rules, for code in which the rule would not be evident from its id. */

export const STALE_REQUEST_VOTE_RULE = 'RV-1';
export const ONE_VOTE_PER_TERM_RULE = 'RV-2';
export const ELECTION_RESTRICTION_RULE = 'RV-3';
export const TIMER_RESET_ON_VOTE_RULE = 'RV-5';
export const ELECTION_START_RULE = 'EL-1';
export const MAJORITY_VOTE_RULE = 'EL-3';
export const ELECTION_RETRY_RULE = 'EL-4';
export const LEADER_RECOGNITION_RULE = 'RO-2';

export const CONSISTENCY_CHECK_RULE = 'AE-2';
export const HEARTBEAT_RULE = 'AE-6';
export const REPLICATION_FROM_NEXT_INDEX_RULE = 'LR-3';
export const MATCH_INDEX_UPDATE_RULE = 'LR-4';
export const LOG_BACKTRACKING_RULE = 'LR-5';
export const FAST_LOG_BACKTRACKING_RULE = 'LR-6';
export const COMMIT_RULE = 'CM-1';

export const LOG_COMPACTION_RULE = 'SN-1';
export const SNAPSHOT_TRANSFER_RULE = 'SN-3';
export const SNAPSHOT_TERM_CHECK_RULE = 'SN-4';
export const CHUNK_ORDER_RULE = 'SN-5';
export const STALE_SNAPSHOT_RULE = 'SN-6';
export const LOG_SUFFIX_RETENTION_RULE = 'SN-7';
export const SNAPSHOT_INSTALLATION_RULE = 'SN-8';

export const PRE_VOTE_START_RULE = 'PV-1';
export const PRE_VOTE_GRANT_RULE = 'PV-2';
export const PRE_VOTE_MAJORITY_RULE = 'PV-4';
export const CHECK_QUORUM_RULE = 'CQ-1';
export const LEADER_STICKINESS_RULE = 'CQ-3';
export const NO_COMMANDS_DURING_TRANSFER_RULE = 'LT-1';
export const TIMEOUT_NOW_RULE = 'LT-3';
export const TRANSFER_TIMEOUT_RULE = 'LT-4';

export const SINGLE_SERVER_CHANGE_RULE = 'MC-1';
export const LATEST_CONFIGURATION_RULE = 'MC-2';
export const MEMBERSHIP_CHANGE_REQUEST_RULE = 'MC-6';
export const NEW_SERVER_CATCH_UP_RULE = 'MC-7';

export const SESSION_REGISTRATION_RULE = 'CL-2';
export const DUPLICATE_DETECTION_RULE = 'CL-3';
export const REJECT_EXPIRED_SESSION_RULE = 'CL-4';
export const SESSION_EXPIRY_RULE = 'CL-5';
export const REJECT_ABANDONED_COMMAND_RULE = 'CL-7';
export const RECORD_READ_INDEX_RULE = 'RI-2';
export const CONFIRM_LEADERSHIP_RULE = 'RI-3';
export const APPLY_BEFORE_READING_RULE = 'RI-4';
export const FOLLOWER_READ_RULE = 'RI-5';
export const LEASE_RENEWAL_RULE = 'LL-1';
