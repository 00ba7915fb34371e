/** The scenario files of one syllabus topic, by their names in links. They are downloaded together. */
export { default as 'normal-election' } from '../basics/normal-election.json?raw';
export { default as 'split-vote' } from '../elections/split-vote.json?raw';
export { default as 'random-timeouts' } from '../elections/random-timeouts.json?raw';
export { default as 'leader-isolated' } from '../logs/leader-isolated.json?raw';
