import type { GlossarySection } from './types.ts';

export const availability: GlossarySection = {
  title: 'Staying available',
  entries: [
    {
      name: 'Pre-vote',
      aliases: ['prevote', 'pre-candidate', 'disruptive server', 'rejoin'],
      definition:
        'A server first asks who would vote for it, and starts a new term after a majority has said yes. So a partitioned server does not increase its term, and rejoins without deposing the leader.',
      section: 'diss. §9.6',
      links: [
        'lesson/back-with-term-17',
        'lesson/half-of-the-links',
        'scenario/back-with-term-17',
        'scenario/back-with-prevote',
        'scenario/prevote-alone',
        'question/q17',
        'question/q26',
        'rule/PV-1',
        'rule/PV-2',
        'act/option/preVote',
      ],
    },
    {
      name: 'CheckQuorum',
      aliases: ['check quorum', 'leader lease timeout', 'deaf leader', 'asymmetric partition', 'one-way partition'],
      definition:
        'A leader counts who has answered it lately, and steps down without a majority. Figure 2 does not ask that of it.',
      section: 'diss. §6.2',
      links: [
        'lesson/counting-leader',
        'lesson/deaf-leader',
        'scenario/isolated-leader-steps-down',
        'scenario/deaf-leader',
        'question/q18',
        'rule/CQ-1',
        'act/checkQuorum',
      ],
    },
    {
      name: 'Loyal voters',
      aliases: ['leader stickiness', 'stickiness', 'sticky leader'],
      definition:
        'A server that has heard a leader lately does not answer other candidates, unless that leader has sent them.',
      section: '§6, diss. §4.2.3',
      links: [
        'lesson/deaf-leader/loyal-voters',
        'scenario/deaf-leader-loyal-voters',
        'scenario/transfer-ignored',
        'rule/CQ-3',
        'act/option/stickiness',
      ],
    },
    {
      name: 'Leadership transfer',
      aliases: ['leader transfer', 'TimeoutNow', 'hand over', 'handover', 'rolling update'],
      definition:
        'A leader can hand over to a server of its choice: it brings that log up to date and tells the server to start an election.',
      section: 'diss. §3.10',
      links: [
        'lesson/handing-over',
        'scenario/leadership-transfer',
        'scenario/transfer-target-crashes',
        'question/q27',
        'rule/LT-1',
        'rule/LT-3',
        'act/transfer',
      ],
    },
  ],
};
