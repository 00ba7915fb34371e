/** The door of the narration: words for what happens, for how things stand, and for what things are called. */
export { votersAmong } from '../raft/configuration.ts';
export { pluralize, formatList, plural, serverNames } from '../sim/english.ts';
export { configurationText, serversText } from '../sim/members.ts';
export { disjointQuorumsText, type DisjointQuorumsText, type DecisionText } from './clashes.ts';
export { formatClock, formatCount, formatPerMille, formatSpan, formatUpTo } from './numbers.ts';
export { type QuorumRow, quorumRows, quorumSentence } from './quorums.ts';
export { plainText, type TextPart, type RichText } from './parts.ts';
export { type RuleRow, rulesByBox, type RulesOfBox, ruleText, type RuleText } from './rules.ts';
export { ruleSentence } from './fired.ts';
export { nameOfMessage, nameOfServer } from './names.ts';
export { sentenceOf, sentencesOf, spokenSentence } from './sentence.ts';
export type { Sentence, SentenceMark, SentenceRule } from './pair.ts';
export { headlineOf, type Headline } from './headline.ts';
export { checkName, namedViolationSentence, NO_MAJORITY_TEXT } from '../sim/index.ts';
export { violationAlert, violationHeadline } from './alert.ts';
export { announcementOf } from './speech.ts';
export { absenceText, type AbsenceText } from './absence.ts';
export { explanationTitle, type CauseSentence, inFlightText, whyQuestionText, causalChainText } from './why.ts';
export { choiceText, type ChoiceText, nameOfChoice } from './choices.ts';
export { actionName, branchSummary, branchName, branchesRemovedText } from './branches.ts';
export {
  differenceText,
  type DifferenceText,
  noDifferenceText,
  otherBranchText,
  sameInBothText,
} from './differences.ts';
export { believedText, lastHeardText } from './knowledge.ts';
export { undoText } from './undoing.ts';
export { bookmarkName, seekAnnouncement, newBranchText } from './moving.ts';
export { configurationKnownTo, quorumOf } from './view.ts';
export {
  hasMajority,
  holdersOf,
  hasWorkingLeader,
  leaderOf,
  progressOfLeader,
  reachOf,
  whyLeaderIsIsolated,
} from './standing.ts';
export type { ClusterView, LogView, MessageView, ServerView } from './view.ts';
