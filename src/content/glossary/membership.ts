import type { GlossarySection } from './types.ts';

export const membership: GlossarySection = {
  title: 'Changing the members',
  entries: [
    {
      name: 'Membership change',
      aliases: ['configuration change', 'reconfiguration', 'cluster membership', 'add a server', 'remove a server'],
      definition:
        'Who belongs to the cluster stands in the log. Each server goes by the latest members in its own log, committed or not.',
      section: '§6, diss. §4',
      links: [
        'lesson/members-in-two-minutes',
        'lesson/two-majorities',
        'scenario/one-by-one',
        'scenario/figure-10',
        'question/q31',
        'rule/MC-1',
        'rule/MC-2',
        'act/addServer',
        'act/changeMembers',
      ],
    },
    {
      name: 'Joint consensus',
      aliases: ['joint configuration', 'Figure 11', 'C-old,new'],
      definition:
        'Between two groups of members, every decision needs a majority of the old one and a majority of the new one.',
      section: '§6, diss. §4.3',
      links: [
        'lesson/both-must-agree',
        'scenario/figure-11',
        'scenario/other-members',
        'question/q20',
        'rule/JC-1',
        'rule/JC-2',
        'act/changeMembers',
      ],
    },
    {
      name: 'The bug of 2015',
      aliases: ['single-server change bug', 'raft-dev 2015', 'single-server changes'],
      definition:
        'Two leaders could change the same old members in two ways, and a committed write could be lost. Since then a leader first commits an entry of its own term.',
      section: 'diss. §4.1',
      links: ['lesson/bug-of-2015', 'scenario/bug-of-2015', 'scenario/bug-of-2015-cured', 'question/q19', 'rule/MC-5'],
    },
    {
      name: 'Learner',
      aliases: ['non-voting member', 'nonvoter', 'observer', 'promote', 'demote'],
      definition: 'A learner is sent all entries and counts for nothing. It can be promoted when it has the log.',
      section: 'diss. §4.2.1',
      links: [
        'lesson/a-new-server',
        'scenario/learner',
        'scenario/catch-up-first',
        'question/q21',
        'rule/LN-1',
        'rule/MC-7',
        'act/promote',
        'act/demote',
        'act/addServer',
      ],
    },
    {
      name: 'Replacing a server',
      aliases: ['replace a node', 'dead server', 'new disk', 'disaster recovery'],
      definition:
        'Add the new server before removing one that still runs; a dead server can be removed first. Use a new name: an empty disk under an old name can lose a committed entry.',
      section: 'diss. §4.4',
      links: [
        'lesson/replacing-a-server',
        'scenario/replace-server',
        'scenario/old-name-empty-disk',
        'question/q32',
        'rule/MC-14',
        'act/replaceServer',
      ],
    },
    {
      name: 'Removed server',
      aliases: ['remove the leader', 'decommission'],
      definition:
        'A removed leader leads until that is committed. A removed follower is told nothing, and asks for votes unless it is switched off.',
      section: 'diss. §4.2',
      links: [
        'lesson/removing-the-leader',
        'scenario/remove-leader',
        'scenario/removed-server',
        'question/q23',
        'question/q33',
        'rule/MC-9',
        'rule/MC-12',
        'act/removeServer',
      ],
    },
  ],
};
