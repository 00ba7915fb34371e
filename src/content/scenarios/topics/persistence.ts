/** The scenario files of one syllabus topic, by their names in links. They are downloaded together. */
export { default as 'forgotten-vote' } from '../faults/forgotten-vote.json?raw';
export { default as 'forgotten-entry' } from '../faults/forgotten-entry.json?raw';
export { default as 'commit-index-never-decreases' } from '../commit/commit-index-never-decreases.json?raw';
export { default as 'commit-index-falls' } from '../commit/commit-index-decreases.json?raw';
export { default as 'leader-commit-minimum' } from '../commit/leader-commit-minimum.json?raw';
export { default as 'leader-commit-no-minimum' } from '../commit/leader-commit-no-minimum.json?raw';
export { default as 'whole-cluster-restart' } from '../commit/whole-cluster-restart.json?raw';
export { default as 'four-servers' } from '../elections/four-servers.json?raw';
