import { describe, expect, test } from 'vitest';
import type { Happening } from '../../history/describe/happening.ts';
import { plainText } from '../core/parts.ts';
import { sentenceOf, sentencesOf, spokenSentence } from './event-sentence.ts';
import { row } from '../testing/rows.ts';

type What = Happening['what'];
type Case = readonly [happening: Happening, headline: string, reason: string, rule: string, mark: string];

const members = (voters: readonly number[], outgoing: readonly number[] = []) => ({ voters, outgoing, learners: [] });

/** Every happening, at S3. The file does not compile if a kind has no case. */
const cases: Readonly<Record<What, readonly Case[]>> = {
  asksFirst: [
    [
      { what: 'asksFirst', term: 4, waited: 176_400, was: 'follower' },
      'S3 asks who would vote for it in term 4',
      'It heard no current leader for 176 ms. It starts the term only if a majority says yes.',
      'PV-1',
      'solid',
    ],
    [
      { what: 'asksFirst', term: 4, waited: 176_400, was: 'preCandidate' },
      'S3 asks who would vote for it in term 4',
      'No majority said yes within 176 ms.',
      'PV-1',
      'solid',
    ],
    [
      { what: 'asksFirst', term: 4, waited: 176_400, was: 'candidate' },
      'S3 asks who would vote for it in term 4',
      'It did not win term 3 within 176 ms.',
      'PV-1',
      'solid',
    ],
  ],
  wouldVote: [
    [
      { what: 'wouldVote', candidate: 4, term: 4 },
      'S3 would vote for S4',
      "It hears no leader, and S4's log is at least as up to date.",
      'PV-2',
      'solid',
    ],
  ],
  refusesPreVote: [
    [
      { what: 'refusesPreVote', candidate: 4, term: 4, rule: 'PV-2', facts: { leaderId: 1, term: 4 } },
      'S3 would not vote for S4',
      'It takes S1 for the leader, so it wants no other.',
      'PV-2',
      'hollow',
    ],
    [
      { what: 'refusesPreVote', candidate: 4, term: 4, rule: 'PV-2', facts: { term: 4, currentTerm: 6, votedFor: 0 } },
      'S3 would not vote for S4',
      'It was asked about term 4, and is in term 6.',
      'PV-2',
      'hollow',
    ],
    [
      {
        what: 'refusesPreVote',
        candidate: 4,
        term: 4,
        rule: 'RV-3',
        facts: { lastLogTerm: 2, lastLogIndex: 3, ownLastLogTerm: 2, ownLastLogIndex: 5 },
      },
      'S3 would not vote for S4',
      "S4's log ends at entry 3, S3's at entry 5.",
      'RV-3',
      'hollow',
    ],
  ],
  countsPreVote: [
    [
      { what: 'countsPreVote', from: 4, granted: true, votes: 2, needed: 3, of: 5, term: 4 },
      'S3 hears yes from S4',
      '2 of the 3 that it needs would vote for it.',
      'PV-4',
      'solid',
    ],
    [
      { what: 'countsPreVote', from: 4, granted: true, votes: 3, needed: 3, of: 5, term: 4 },
      'S3 hears yes from S4',
      '3 would vote for it, so it starts the election.',
      'PV-4',
      'solid',
    ],
    [
      { what: 'countsPreVote', from: 4, granted: false, votes: 1, needed: 3, of: 5, term: 4 },
      'S3 hears no from S4',
      '1 of the 3 that it needs would vote for it.',
      'PV-4',
      'hollow',
    ],
  ],
  staysLoyal: [
    [
      { what: 'staysLoyal', candidate: 5, term: 4, leader: 1 },
      'S3 does not answer S5',
      'It hears S1, so it wants no other leader.',
      'CQ-3',
      'hollow',
    ],
    [
      { what: 'staysLoyal', candidate: 5, term: 4, leader: 3 },
      'S3 does not answer S5',
      'It leads, so it wants no other leader.',
      'CQ-3',
      'hollow',
    ],
  ],
  missesLeader: [
    [
      { what: 'missesLeader', leader: 1, waited: 150_000, rule: 'CQ-3' },
      'S3 misses S1',
      'It has not heard S1 for 150 ms, and may vote for another.',
      'CQ-3',
      'solid',
    ],
  ],
  checksQuorum: [
    [
      { what: 'checksQuorum', heard: 4, needed: 3 },
      'S3 leads on',
      'It has heard from 4 servers lately, itself included.',
      'CQ-1',
      'solid',
    ],
  ],
  resigns: [
    [
      { what: 'resigns', heard: 2, needed: 3, term: 4 },
      'S3 steps down',
      'It has heard from 2 servers lately, itself included, and needs 3.',
      'CQ-1',
      'hollow',
    ],
  ],
  handsOver: [
    [{ what: 'handsOver', to: 2 }, 'S3 hands over to S2', 'S3 takes no commands meanwhile.', 'LT-1', 'solid'],
  ],
  letsLead: [
    [
      { what: 'letsLead', to: 2 },
      'S3 tells S2 to start an election',
      "S2's log is level with its own.",
      'LT-3',
      'solid',
    ],
  ],
  leadsOn: [
    [
      { what: 'leadsOn', to: 2 },
      'S3 leads on',
      'S2 has not taken over in time, so S3 takes commands again.',
      'LT-4',
      'solid',
    ],
  ],
  waitsToChange: [
    [
      { what: 'waitsToChange', rule: 'MC-4', index: 5 },
      'S3 does not change the members yet',
      'Its commitIndex has not reached configuration entry 5.',
      'MC-4',
      'hollow',
    ],
    [
      { what: 'waitsToChange', rule: 'MC-5', index: 0 },
      'S3 does not change the members yet',
      'Its commitIndex has not reached an entry from its own term.',
      'MC-5',
      'hollow',
    ],
    [
      { what: 'waitsToChange', rule: 'LT-1', index: 0 },
      'S3 does not change the members yet',
      'It is handing over to another leader.',
      'LT-1',
      'hollow',
    ],
  ],
  beginsRound: [
    [
      { what: 'beginsRound', servers: [4], round: 1, upTo: 7 },
      'S3 brings S4 up to date, round 1',
      'Before it becomes a voter, it gets all up to entry 7.',
      'MC-7',
      'solid',
    ],
  ],
  endsRounds: [
    [
      { what: 'endsRounds', servers: [4, 5], round: 2, upTo: 7 },
      'S4 and S5 have caught up',
      'Round 2 brought all up to entry 7, and was short enough.',
      'MC-7',
      'solid',
    ],
  ],
  givesUpChange: [
    [
      { what: 'givesUpChange', servers: [4], round: 1, silent: true },
      'S3 gives up changing the members',
      'S4 makes no progress in round 1.',
      'MC-7',
      'hollow',
    ],
    [
      { what: 'givesUpChange', servers: [4], round: 10, silent: false },
      'S3 gives up changing the members',
      'After 10 rounds S4 is still too slow.',
      'MC-7',
      'hollow',
    ],
  ],
  changesMembers: [
    [
      { what: 'changesMembers', index: 5, configuration: members([1, 2, 3, 4]), step: 'single' },
      'S3 changes the members to S1–4',
      'Entry 5 says so. At most one voter comes or goes.',
      'MC-1',
      'solid',
    ],
    [
      { what: 'changesMembers', index: 5, configuration: members([3, 4, 5], [1, 2, 3]), step: 'both' },
      'S3 begins the change from S1–3 to S3–5',
      'Entry 5 says so. At first old and new members must both agree.',
      'JC-1',
      'solid',
    ],
    [
      { what: 'changesMembers', index: 6, configuration: members([3, 4, 5]), step: 'new' },
      'S3 lets the new members decide alone',
      'Old and new ones have agreed. Entry 6 names S3–5.',
      'JC-2',
      'solid',
    ],
  ],
  learnsMembers: [
    [
      { what: 'learnsMembers', index: 5, configuration: members([1, 2, 3, 4]) },
      'S3 learns of the members S1–4',
      'Entry 5 of its log names them.',
      'MC-2',
      'solid',
    ],
    [
      { what: 'learnsMembers', index: 0, configuration: members([1, 2, 3]) },
      'S3 goes back to the members S1–3',
      'The entry that said otherwise is gone.',
      'MC-2',
      'solid',
    ],
    [
      { what: 'learnsMembers', index: 0, configuration: members([]) },
      'S3 knows of no members any more',
      'The entry that said otherwise is gone.',
      'MC-2',
      'solid',
    ],
  ],
  leavesOffice: [
    [
      { what: 'leavesOffice', index: 6 },
      'S3 steps down',
      'It is no voter any more, and entry 6, which says so, is committed.',
      'MC-9',
      'solid',
    ],
  ],
  doesNotStand: [
    [
      { what: 'doesNotStand', because: 'learner' },
      'S3 starts no election',
      'It is a learner, and learners do not lead.',
      'LN-1',
      'hollow',
    ],
    [
      { what: 'doesNotStand', because: 'removed' },
      'S3 starts no election',
      'It is no member any more.',
      'LN-1',
      'hollow',
    ],
    [
      { what: 'doesNotStand', because: 'newcomer' },
      'S3 starts no election',
      'It does not know of any members yet.',
      'LN-1',
      'hollow',
    ],
  ],
  compacts: [
    [
      { what: 'compacts', last: 8 },
      'S3 takes a snapshot of entries 1 to 8',
      'It has applied them. It keeps their result and drops the entries.',
      'SN-1',
      'solid',
    ],
  ],
  sendsPart: [
    [
      { what: 'sendsPart', to: 2, next: 3, last: 8, part: 1, of: 4, again: false },
      'S3 sends S2 a snapshot',
      'Entry 3 would come next, but S3 has dropped it. The snapshot covers entries 1 to 8.',
      'SN-3',
      'solid',
    ],
    [
      { what: 'sendsPart', to: 2, next: 3, last: 8, part: 3, of: 4, again: false },
      'S3 sends S2 part 3 of 4 of its snapshot',
      'The part before it has arrived.',
      'SN-5',
      'solid',
    ],
    [
      { what: 'sendsPart', to: 2, next: 3, last: 8, part: 1, of: 4, again: true },
      'S3 sends S2 part 1 of 4 of its snapshot',
      'S3 has heard no answer to it, so it goes again.',
      'SN-5',
      'solid',
    ],
  ],
  takesPart: [
    [
      { what: 'takesPart', leader: 1, last: 8, part: 2 },
      'S3 gets part 2 of the snapshot of S1',
      'Its log stays as it is until the last part is there.',
      'SN-5',
      'solid',
    ],
  ],
  installs: [
    [
      { what: 'installs', leader: 1, last: 8, removed: 0 },
      'S3 installs the snapshot up to entry 8',
      'All its parts are there. The log goes on after entry 8.',
      'SN-8',
      'solid',
    ],
    [
      { what: 'installs', leader: 1, last: 8, removed: 1 },
      'S3 installs the snapshot up to entry 8',
      'All its parts are there. They take the place of the old log.',
      'SN-8',
      'solid',
    ],
  ],
  needsNoSnapshot: [
    [
      { what: 'needsNoSnapshot', leader: 1, last: 8, rule: 'SN-7' },
      'S3 needs no snapshot from S1',
      'Its own log holds entry 8, and all that follows stays.',
      'SN-7',
      'hollow',
    ],
    [
      { what: 'needsNoSnapshot', leader: 1, last: 8, rule: 'SN-6' },
      'S3 needs no snapshot from S1',
      'Its commitIndex already covers entry 8.',
      'SN-6',
      'hollow',
    ],
  ],
  boots: [[{ what: 'boots' }, 'S3 boots', 'It starts as a follower and waits for a leader.', 'RO-1', 'solid']],
  startsElection: [
    [
      { what: 'startsElection', term: 4, waited: 176_400, again: false },
      'S3 starts term 4 and votes for itself',
      'It heard no current leader and gave no vote for 176 ms.',
      'EL-1',
      'solid',
    ],
    [
      { what: 'startsElection', term: 5, waited: 1_288_000, again: true },
      'S3 starts term 5 and votes for itself',
      'It did not win term 4 within 1.288 s.',
      'EL-4',
      'solid',
    ],
    [
      { what: 'startsElection', term: 4, waited: 0, again: false, preVoted: true },
      'S3 starts term 4 and votes for itself',
      'A majority said that it would vote for it.',
      'PV-4',
      'solid',
    ],
    [
      { what: 'startsElection', term: 4, waited: 0, again: false, asked: 1 },
      'S3 starts term 4 and votes for itself',
      'S1 has asked it to take over.',
      'LT-3',
      'solid',
    ],
  ],
  sendsHeartbeats: [
    [
      { what: 'sendsHeartbeats', term: 4, entries: 0 },
      'S3 tells everyone it still leads',
      "Heartbeats of term 4 restart the followers' election timers.",
      'AE-6',
      'solid',
    ],
    [
      { what: 'sendsHeartbeats', term: 4, entries: 2 },
      'S3 sends entries again',
      'Some servers have not confirmed them yet.',
      'LR-3',
      'solid',
    ],
    [
      { what: 'sendsHeartbeats', term: 4, entries: 0, alone: true },
      'S3 still leads',
      'It is the only server, so there is nobody to tell.',
      'AE-6',
      'solid',
    ],
  ],
  votes: [
    [
      { what: 'votes', candidate: 4, term: 1, again: false },
      'S3 votes for S4',
      "It remembers no other vote, and S4's log is at least as up to date.",
      'RV-3',
      'solid',
    ],
    [
      { what: 'votes', candidate: 4, term: 1, again: true },
      'S3 repeats its vote for S4',
      'It already voted for S4 in term 1.',
      'RV-2',
      'solid',
    ],
  ],
  refusesVote: [
    [
      { what: 'refusesVote', candidate: 2, term: 1, rule: 'RV-2', facts: { votedFor: 4, term: 1 } },
      'S3 refuses S2',
      'It already voted for S4 in term 1.',
      'RV-2',
      'hollow',
    ],
    [
      { what: 'refusesVote', candidate: 2, term: 1, rule: 'RV-2', facts: { votedFor: 3, term: 1 } },
      'S3 refuses S2',
      'It already voted for itself in term 1.',
      'RV-2',
      'hollow',
    ],
    [
      { what: 'refusesVote', candidate: 1, term: 3, rule: 'RV-1', facts: { term: 3, currentTerm: 4 } },
      'S3 refuses S1',
      'The request is of term 3, and this server is in term 4.',
      'RV-1',
      'hollow',
    ],
    [
      {
        what: 'refusesVote',
        candidate: 5,
        term: 6,
        rule: 'RV-3',
        facts: { lastLogTerm: 3, lastLogIndex: 9, ownLastLogTerm: 4, ownLastLogIndex: 2 },
      },
      'S3 refuses S5',
      "S5's log ends in term 3, S3's ends in term 4.",
      'RV-3',
      'hollow',
    ],
    [
      {
        what: 'refusesVote',
        candidate: 5,
        term: 6,
        rule: 'RV-3',
        facts: { lastLogTerm: 0, lastLogIndex: 0, ownLastLogTerm: 4, ownLastLogIndex: 2 },
      },
      'S3 refuses S5',
      "S5's log is empty, S3's ends in term 4.",
      'RV-3',
      'hollow',
    ],
    [
      {
        what: 'refusesVote',
        candidate: 5,
        term: 6,
        rule: 'RV-3',
        facts: { lastLogTerm: 4, lastLogIndex: 5, ownLastLogTerm: 4, ownLastLogIndex: 7 },
      },
      'S3 refuses S5',
      "S5's log ends at entry 5, S3's at entry 7.",
      'RV-3',
      'hollow',
    ],
  ],
  countsVote: [
    [
      { what: 'countsVote', from: 2, granted: true, votes: 2, needed: 3, of: 5, term: 4 },
      'S3 has 2 of the 3 votes it needs',
      'S2 voted for it.',
      'EL-3',
      'solid',
    ],
    [
      { what: 'countsVote', from: 2, granted: false, votes: 1, needed: 3, of: 5, term: 4 },
      'S3 counts a refusal from S2',
      'It has 1 of the 3 votes it needs.',
      'EL-3',
      'hollow',
    ],
  ],
  becomesLeader: [
    [{ what: 'becomesLeader', term: 4, votes: 3, of: 5 }, 'S3 leads term 4', 'It has 3 of 5 votes.', 'EL-3', 'solid'],
  ],
  adoptsTerm: [
    [
      { what: 'adoptsTerm', term: 4, from: 1, was: 'leader' },
      'S3 steps down and moves to term 4',
      'A message from S1 ends its leadership.',
      'TM-1',
      'solid',
    ],
    [
      { what: 'adoptsTerm', term: 4, from: 1, was: 'follower' },
      'S3 enters term 4',
      'A message from S1 carries that term.',
      'TM-1',
      'solid',
    ],
  ],
  followsLeader: [
    [
      { what: 'followsLeader', leader: 4, term: 4, was: 'candidate' },
      'S3 gives up its election',
      'S4 leads term 4.',
      'RO-2',
      'solid',
    ],
    [
      { what: 'followsLeader', leader: 4, term: 4, was: 'preCandidate' },
      'S3 follows S4',
      'S4 leads term 4, so S3 no longer asks who would vote for it.',
      'RO-2',
      'solid',
    ],
    [
      { what: 'followsLeader', leader: 4, term: 4, was: 'follower' },
      'S3 follows S4',
      'S4 leads term 4.',
      'AE-6',
      'solid',
    ],
  ],
  hearsHeartbeat: [
    [
      { what: 'hearsHeartbeat', leader: 4, term: 4 },
      'S3 hears S4',
      'S4 leads term 4, so the timer starts anew.',
      'AE-6',
      'solid',
    ],
    [
      { what: 'hearsHeartbeat', leader: 4, term: 4, untimed: true },
      'S3 hears S4',
      'S4 leads term 4. S3 is no voter, so it has no timer to restart.',
      'AE-6',
      'solid',
    ],
  ],
  stores: [
    [
      { what: 'stores', leader: 4, first: 6, last: 6 },
      'S3 stores entry 6',
      'Entry 5 matches, so entry 6 can follow.',
      'AE-4',
      'solid',
    ],
    [
      { what: 'stores', leader: 4, first: 1, last: 3 },
      'S3 stores entries 1 to 3',
      'Nothing comes before entry 1, so it always fits.',
      'AE-4',
      'solid',
    ],
  ],
  hasAlready: [
    [
      { what: 'hasAlready', leader: 4, last: 6 },
      'S3 adds nothing to its log',
      'It has everything up to 6 already.',
      'AE-8',
      'solid',
    ],
  ],
  refusesEntries: [
    [
      { what: 'refusesEntries', leader: 4, rule: 'SN-4', facts: { term: 3, currentTerm: 5 } },
      'S3 refuses the snapshot from S4',
      'The request is of term 3, and this server is in term 5.',
      'SN-4',
      'hollow',
    ],
    [
      {
        what: 'refusesEntries',
        leader: 4,
        rule: 'AE-2',
        facts: { prevLogIndex: 4, prevLogTerm: 3, ownTerm: 0, ownLastIndex: 2 },
      },
      'S3 refuses the append from S4',
      'It has nothing at 4 to build on.',
      'AE-2',
      'hollow',
    ],
    [
      {
        what: 'refusesEntries',
        leader: 4,
        rule: 'AE-2',
        facts: { prevLogIndex: 4, prevLogTerm: 3, ownTerm: 2, ownLastIndex: 6 },
      },
      'S3 refuses the append from S4',
      'Its entry 4 is from term 2, not from term 3.',
      'AE-2',
      'hollow',
    ],
    [
      { what: 'refusesEntries', leader: 1, rule: 'AE-1', facts: { term: 3, currentTerm: 4 } },
      'S3 refuses the append from S1',
      'The request is of term 3, and this server is in term 4.',
      'AE-1',
      'hollow',
    ],
  ],
  removes: [
    [
      { what: 'removes', first: 6, last: 7, terms: [3, 3] },
      'S3 deletes entries 6 and 7 from its log',
      'Entry 6 of term 3 conflicts with what the leader sends.',
      'AE-3',
      'solid',
    ],
  ],
  countsCopy: [
    [
      { what: 'countsCopy', from: 2, index: 6, copies: 4, needed: 5 },
      'S3 hears from S2, which confirmed entry 6',
      'It counts 4 copies.',
      'LR-4',
      'solid',
    ],
    [
      { what: 'countsCopy', from: 2, index: 0, copies: 5, needed: 3 },
      'S3 hears back from S2',
      'The answer confirms no entry.',
      'LR-4',
      'solid',
    ],
  ],
  stepsBack: [
    [
      { what: 'stepsBack', follower: 5, nextIndex: 4, was: 5 },
      'S3 steps back to entry 4 for S5',
      'S5 could not build on entry 4.',
      'LR-5',
      'solid',
    ],
  ],
  commits: [
    [
      { what: 'commits', first: 6, last: 6, copies: 3, of: 5, term: 4 },
      'S3 advances commitIndex to 6',
      'It counts 3 copies on 5 servers, and entry 6 is of its term 4.',
      'CM-1',
      'solid',
    ],
  ],
  learnsCommit: [
    [
      { what: 'learnsCommit', first: 5, last: 6, leader: 4 },
      'S3 learns that entries 5 and 6 are committed',
      'S4 says so, and its message fits the log.',
      'AE-5',
      'solid',
    ],
  ],
  mustNotCommit: [
    [
      { what: 'mustNotCommit', index: 4, term: 2, copies: 3 },
      'S3 must not advance commitIndex to 4 yet',
      'Entry 4 has enough copies, but is from the earlier term 2.',
      'CM-1',
      'hollow',
    ],
  ],
  applies: [
    [
      { what: 'applies', index: 6, command: 'x=8' },
      'S3 applies x=8',
      'Its commitIndex covers entry 6.',
      'AP-1',
      'solid',
    ],
    [
      { what: 'applies', index: 1, command: '' },
      'S3 applies entry 1',
      'It is a no-op, so it changes nothing.',
      'AP-1',
      'solid',
    ],
  ],
  takesCommand: [
    [
      { what: 'takesCommand', index: 6, command: 'x=8', term: 4, client: 1 },
      'S3 takes x=8 as entry 6',
      'C1 asked, and S3 leads term 4.',
      'LR-1',
      'solid',
    ],
    [
      { what: 'takesCommand', index: 1, command: '', term: 4, client: 1 },
      'S3 adds a no-op as entry 1',
      'A new leader begins with an entry of its own term.',
      'EL-6',
      'solid',
    ],
  ],
  ignores: [
    [
      { what: 'ignores', from: 2, rule: 'TM-3', facts: { term: 3, currentTerm: 4 } },
      'S3 ignores a message from S2',
      'It is an answer from an earlier term, 3.',
      'TM-3',
      'hollow',
    ],
    [
      { what: 'ignores', from: 2, rule: 'TM-3', facts: { term: 4, currentTerm: 4 } },
      'S3 ignores a message from S2',
      'It answers a question that is no longer asked.',
      'TM-3',
      'hollow',
    ],
    [
      { what: 'ignores', from: 2, rule: 'LR-5', facts: { prevLogIndex: 5, nextIndex: 4 } },
      'S3 ignores a message from S2',
      'It answers an older append, so it says nothing new.',
      'LR-5',
      'hollow',
    ],
    [
      { what: 'ignores', from: 2, rule: 'LR-5', facts: { prevLogIndex: 3, nextIndex: 4 } },
      'S3 ignores a message from S2',
      'Entry 3 was confirmed before, so nextIndex stays.',
      'LR-5',
      'hollow',
    ],
  ],
  writesDisk: [
    [
      { what: 'writesDisk', last: 6 },
      'S3 finishes a disk write',
      'A crash can no longer lose what it wrote: term, vote and log up to 6.',
      'PS-3',
      'solid',
    ],
  ],
  redirectsClient: [
    [
      { what: 'redirectsClient', client: 1, leader: 4, command: 'x=8' },
      'S3 sends C1 to S4',
      'S3 does not lead. It takes S4 for the leader.',
      'AE-9',
      'hollow',
    ],
    [
      { what: 'redirectsClient', client: 1, leader: 0, command: 'x=8' },
      'S3 turns C1 away',
      'It does not lead, and it knows no leader.',
      'LR-1',
      'hollow',
    ],
    [
      { what: 'redirectsClient', client: 1, leader: 3, command: 'x=8', transferee: 2 },
      'S3 turns C1 away',
      'It is handing over to S2, and takes no commands meanwhile.',
      'LT-1',
      'hollow',
    ],
  ],
  answersClient: [
    [
      { what: 'answersClient', client: 1, command: 'x=8', status: 'applied', result: '' },
      'S3 answers C1: x=8 is done',
      'The entry is applied, so the answer can stand.',
      'LR-2',
      'solid',
    ],
    [
      { what: 'answersClient', client: 1, command: 'x=8', status: 'unknown', result: '' },
      'S3 cannot tell C1 the fate of x=8',
      'It stopped leading before the entry was applied.',
      'LR-2',
      'solid',
    ],
  ],
  clientSends: [
    [
      { what: 'clientSends', client: 1, to: 4, command: 'x=8', attempt: 2 },
      'C1 asks S4 for x=8',
      'This is attempt 2: it has no final answer yet.',
      '',
      'solid',
    ],
  ],
  clientHears: [
    [
      { what: 'clientHears', client: 1, from: 2, command: 'x=8', answer: 'notLeader' },
      'C1 hears no from S2',
      'S2 has not taken its command.',
      '',
      'hollow',
    ],
    [
      { what: 'clientHears', client: 1, from: 2, command: '', answer: 'tooLate' },
      'C1 hears from S2 too late',
      'It no longer waits for this answer.',
      '',
      'hollow',
    ],
  ],
  clientEnds: [
    [
      { what: 'clientEnds', client: 1, command: 'x=8', outcome: 'done', result: '8' },
      'C1 knows that x=8 is done',
      'The leader applied it and answered 8.',
      '',
      'solid',
    ],
    [
      { what: 'clientEnds', client: 1, command: 'x=8', outcome: 'unknown', result: '' },
      'C1 cannot know the fate of x=8',
      'No answer says whether it took effect.',
      '',
      'solid',
    ],
    [
      { what: 'clientEnds', client: 1, command: 'x=8', outcome: 'gaveUp', result: '' },
      'C1 gives up on x=8',
      'Every server that it asked refused, so it has no effect.',
      '',
      'solid',
    ],
  ],
  clientReads: [
    [
      { what: 'clientReads', client: 2, to: 4, key: 'x', way: 'lease', attempt: 1 },
      'C2 asks S4 for the value of x',
      'It reads by lease.',
      '',
      'solid',
    ],
  ],
  clientRegisters: [
    [
      { what: 'clientRegisters', client: 2, to: 4, command: 'n+1' },
      'C2 asks S4 for a session',
      'It needs one to send n+1.',
      '',
      'solid',
    ],
  ],
  clientQueues: [
    [
      { what: 'clientQueues', client: 2, command: 'n+1' },
      'C2 keeps n+1 back',
      'It still waits for its session.',
      '',
      'hollow',
    ],
  ],
  clientRetries: [
    [
      { what: 'clientRetries', client: 2, to: 4, command: 'n+1', waited: 0, as: 'unnumbered' },
      'C2 sends n+1 again, to S4',
      'The leader stepped down without a result. Without a session it may be executed twice.',
      '',
      'solid',
    ],
  ],
  clientSees: [
    [
      { what: 'clientSees', client: 2, from: 4, key: 'x', value: null, index: 0 },
      'C2 is told that x has no value',
      'S4 had applied no entry.',
      '',
      'solid',
    ],
  ],
  clientStopsReading: [
    [
      { what: 'clientStopsReading', client: 2, key: 'x', attempts: 20 },
      'C2 gives up reading x',
      '20 requests have brought no value.',
      '',
      'solid',
    ],
  ],
  answersRead: [
    [
      { what: 'answersRead', client: 2, key: 'x', value: '', index: 5, by: 'log' },
      'S3 tells C2 that x is empty',
      'The read is entry 5, which it has just applied.',
      'LR-2',
      'solid',
    ],
  ],
  refusesRead: [
    [
      { what: 'refusesRead', client: 2, leader: 3, because: 'tooMany' },
      'S3 turns C2 away',
      'Too many reads wait, and this is the oldest.',
      'CL-1',
      'hollow',
    ],
  ],
  holdsRead: [
    [
      {
        what: 'holdsRead',
        client: 2,
        follower: 0,
        leader: 1,
        noLease: null,
        waitsFor: 'apply',
        readIndex: 5,
        round: 0,
      },
      "S3 lets C2's read wait",
      'It must first apply the log up to 5, which the client has seen.',
      'RI-6',
      'hollow',
    ],
  ],
  countsRound: [
    [
      { what: 'countsRound', from: 2, round: 4, lacking: 1, isOld: true },
      'S3 hears from S2, but a read still waits',
      'This answers a message from before round 4, so it does not count.',
      'RI-3',
      'hollow',
    ],
  ],
  answersFollower: [
    [
      { what: 'answersFollower', follower: 2, readIndex: null },
      'S3 gives S2 no readIndex',
      'It cannot confirm that it leads the term in which S2 asked.',
      'RI-5',
      'hollow',
    ],
  ],
  renewsLease: [
    [
      { what: 'renewsLease', round: 4, until: 1_136_363 },
      "S3's lease runs to 1.136 s on its clock",
      'A majority has answered its heartbeats of round 4.',
      'LL-1',
      'solid',
    ],
  ],
  honoursLease: [
    [{ what: 'honoursLease' }, 'S3 stays loyal for a while', "A leader's lease may still rest on it.", 'LL-2', 'solid'],
  ],
  opensSession: [
    [{ what: 'opensSession', session: 2 }, 'S3 opens session 2', 'Entry 2 registers a client.', 'CL-2', 'solid'],
  ],
  expiresSession: [
    [
      { what: 'expiresSession', session: 2 },
      'S3 lets session 2 expire',
      'A new one needs room, and this one was used longest ago.',
      'CL-5',
      'solid',
    ],
  ],
  skipsCommand: [
    [
      { what: 'skipsCommand', index: 7, command: 'n+1', session: 2, rule: 'CL-7' },
      'S3 does not execute n+1',
      'The client of session 2 no longer waits for entry 7.',
      'CL-7',
      'hollow',
    ],
  ],
  lost: [
    [
      { what: 'lost', from: 3, to: 4, message: 'voteGranted', why: 'loss' },
      'The vote from S3 is lost',
      'The network loses it on the way to S4.',
      'lost',
      'fault',
    ],
    [
      { what: 'lost', from: 2, to: 7, message: 'stored', why: 'cut' },
      'The answer from S2 is lost',
      'The link from S2 to S7 is cut.',
      'cut',
      'fault',
    ],
    [
      { what: 'lost', from: 0, to: 7, message: 'clientRequest', why: 'down' },
      "C1's request to S7 is lost",
      'S7 is down.',
      'lost',
      'fault',
    ],
    [
      { what: 'lost', from: 1, to: 2, message: 'append', why: 'dropped' },
      'The append from S1 is lost',
      'You drop it on the way to S2.',
      'you',
      'fault',
    ],
  ],
  waits: [
    [
      { what: 'waits', from: 4, message: 'heartbeat' },
      'The heartbeat from S4 waits at S3',
      'S3 stands still and handles it on resume.',
      'slow',
      'solid',
    ],
  ],
  commanded: [
    [
      { what: 'commanded', name: 'crash', args: { server: 1 }, refusal: null },
      'You crash S1',
      'It keeps what its disk has of term, vote and log.',
      'you',
      'fault',
    ],
    [
      { what: 'commanded', name: 'restart', args: { server: 1 }, refusal: null },
      'You restart S1',
      'It starts as a follower with what its disk holds.',
      'you',
      'act',
    ],
    [
      { what: 'commanded', name: 'write', args: { op: 'set', key: 'x', value: '8', target: 0 }, refusal: null },
      'A client sends x=8 to whoever it thinks leads',
      'It waits for an answer.',
      'you',
      'solid',
    ],
    [
      { what: 'commanded', name: 'crash', args: {}, refusal: { reason: 'serverIsDown', facts: { server: 1 } } },
      'Crash: nothing changes',
      'S1 is down. Restart it first.',
      'you',
      'hollow',
    ],
  ],
  violates: [
    [
      {
        what: 'violates',
        violation: { check: 'electionSafety', event: 9, against: 4, servers: [2, 4], index: 0, term: 4, facts: {} },
      },
      'Two leaders in term 4',
      'S2 and S4 have both been leader in term 4.',
      '',
      'fault',
    ],
  ],
};
const all = Object.values(cases).flat();

describe('the text of an event', () => {
  test.each(all)('%o', (happening, headline, reason, rule, mark) => {
    const sentence = sentenceOf(row([happening]));
    expect(plainText(sentence.headline)).toBe(headline);
    expect(plainText(sentence.reason)).toBe(reason);
    expect([sentence.rule, sentence.mark]).toEqual([rule, mark]);
  });

  test('an event without happenings says that nothing changed', () => {
    expect(plainText(sentenceOf(row([])).headline)).toBe('Nothing changes at S3');
  });

  test('the first happening describes the event, and the others are listed after it', () => {
    const both = row([
      { what: 'adoptsTerm', term: 4, from: 4, was: 'leader' },
      { what: 'votes', candidate: 4, term: 4, again: false },
    ]);
    expect(sentencesOf(both).map(({ rule }) => rule)).toEqual(['TM-1', 'RV-3']);
    expect(plainText(sentenceOf(both).headline)).toBe('S3 steps down and moves to term 4');
  });

  test('an entry is said to need more replicas only if CM-1 reports that', () => {
    const happening = { what: 'countsCopy', from: 2, index: 6, copies: 4, needed: 5 } as const;
    const facts = { index: 6, copies: 4, needed: 5 };
    const sentence = sentenceOf({ ...row([happening]), fired: [{ rule: 'CM-1', verdict: 'refused', facts }] });
    expect(plainText(spokenSentence(sentence))).toBe(
      'S3 cannot advance commitIndex to 6 yet: it counts 4 replicas of entry 6 but needs 5.',
    );
    expect([sentence.rule, sentence.mark]).toEqual(['CM-1', 'hollow']);
  });

  test('stepping down comes first, unless the user triggered the event', () => {
    const vote = { what: 'votes', candidate: 4, term: 4, again: false } as const;
    const deposed = { what: 'adoptsTerm', term: 4, from: 4, was: 'leader' } as const;
    expect(plainText(sentenceOf(row([vote, deposed])).headline)).toBe('S3 steps down and moves to term 4');
    const removes = { what: 'removes', first: 6, last: 7, terms: [3, 3] } as const;
    const sentence = sentenceOf(row([removes, deposed]));
    expect(plainText(sentence.headline)).toBe('S3 steps down and deletes entries 6 and 7 from its log');
    expect(sentence.rule).toBe('AE-3');
    const act = { what: 'commanded', name: 'deliver', args: { message: 7 }, refusal: null } as const;
    expect(plainText(sentenceOf(row([act, deposed])).headline)).toBe('You deliver message m7');
    expect(plainText(spokenSentence(sentenceOf(row([act, vote]))))).toBe('You deliver message m7: S3 votes for S4.');
    expect(sentenceOf(row([act, vote])).rule).toBe('RV-3');
  });

  test('a server adopts the term of a reply that it otherwise ignores', () => {
    const late = { what: 'ignores', from: 2, rule: 'TM-3', facts: { term: 4, currentTerm: 4 } } as const;
    const fired = [{ rule: 'TM-1', verdict: 'acted', facts: {} }] as const;
    const [sentence] = sentencesOf({ ...row([late]), fired });
    expect(plainText(sentence!.headline)).toBe("S3 adopts the term in S2's reply but otherwise ignores it");
  });

  test('a leader is not said to adopt a term if that rule is off', () => {
    const refusal = { what: 'ignores', from: 2, rule: 'LR-5', facts: { prevLogIndex: 3, nextIndex: 4 } } as const;
    const facts = { sender: 2, term: 7, currentTerm: 5 };
    const fired = [{ rule: 'TM-1', verdict: 'acted', facts, off: true }] as const;
    const sentence = sentenceOf({ ...row([refusal]), fired });
    expect(plainText(sentence.headline)).toBe('S3 ignores a message from S2');
    expect(plainText(sentence.reason)).toMatch(/^S2's reply carries term 7, but S3 stays in term 5\./);
  });

  test('LR-6 is named when it made the leader skip a term', () => {
    const event = {
      ...row([{ what: 'stepsBack', follower: 5, nextIndex: 2, was: 6 }]),
      fired: [{ rule: 'LR-6', verdict: 'acted', facts: {} }],
    } as const;
    expect(sentenceOf(event).rule).toBe('LR-6');
  });

  test('terms and servers are marked, so that a view can draw them', () => {
    const { headline } = sentenceOf(row([{ what: 'becomesLeader', term: 12, votes: 3, of: 5 }]));
    expect(headline).toEqual([{ server: 3 }, ' becomes the leader of term ', { term: 12 }]);
  });
});

describe('the spoken form', () => {
  const sentences = all.map(([happening]) => sentenceOf(row([happening])));
  const spokenOnes = sentences.flatMap((sentence) => plainText(spokenSentence(sentence)).split(/(?<=\.) /));
  test.each(spokenOnes)('%s', (text) => {
    expect(text).not.toMatch(/!|simply|undefined|NaN|  /);
    expect(text).toMatch(/^[A-Z].*\.$/);
  });

  test("uses a pronoun for the headline's subject if the headline names no other server", () => {
    const spoken = (happening: Happening) => plainText(spokenSentence(sentenceOf(row([happening]))));
    expect(spoken({ what: 'becomesLeader', term: 4, votes: 3, of: 5 })).toBe(
      'S3 becomes the leader of term 4: it has 3 of 5 votes.',
    );
    expect(spoken({ what: 'applies', index: 2, command: 'x=1' })).toBe(
      'S3 applies x=1 to its state machine: its commitIndex has reached entry 2.',
    );
  });

  test('joins the headline and a one-sentence reason with a colon', () => {
    const refusal = sentenceOf(
      row([{ what: 'refusesVote', candidate: 2, term: 1, rule: 'RV-2', facts: { votedFor: 4, term: 1 } }]),
    );
    expect(plainText(spokenSentence(refusal))).toBe(
      "S3 rejects S2's RequestVote: S3 has already voted for S4 in term 1.",
    );
  });
});
