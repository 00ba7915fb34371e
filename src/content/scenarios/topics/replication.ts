/** The scenario files of one syllabus topic, by their names in links. They are downloaded together. */
export { default as 'log-replication' } from '../basics/log-replication.json?raw';
export { default as 'slow-follower' } from '../basics/slow-follower.json?raw';
export { default as 'leader-crash-before-append' } from '../logs/leader-crash-before-append.json?raw';
export { default as 'leader-crash-entry-survives' } from '../logs/leader-crash-entry-survives.json?raw';
export { default as 'leader-crash-entry-lost' } from '../logs/leader-crash-entry-lost.json?raw';
export { default as 'figure-7' } from '../logs/figure-7.json?raw';
export { default as 'figure-7-skipping' } from '../logs/figure-7-fast-backtracking.json?raw';
