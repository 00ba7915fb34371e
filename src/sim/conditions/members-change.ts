import { sameConfiguration } from '../../raft/core/log.ts';
import { defineCondition } from './define.ts';
import { committedConfigurationChange } from './parts.ts';

export const membersChange = defineCondition({
  id: 'membersChange',
  params: [],
  words: {
    label: 'a change of the members is committed',
    sentence: () => 'a change of the members is committed',
  },
  /** By its leader, which may have removed itself (MC-9). The time in which old and new members both decide is half of one. */
  holds: (_, event) => {
    const decided = committedConfigurationChange(event);
    return decided !== null && decided.now.outgoing.length === 0 && !sameConfiguration(decided.before, decided.now);
  },
});
