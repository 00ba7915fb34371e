/** The scenario files of one syllabus topic, by their names in links. They are downloaded together. */
export { default as 'own-snapshots' } from '../snapshots/taking-a-snapshot.json?raw';
export { default as 'install-snapshot' } from '../snapshots/install-snapshot.json?raw';
export { default as 'snapshot-replaces-log' } from '../snapshots/snapshot-replaces-log.json?raw';
export { default as 'snapshot-keeps-suffix' } from '../snapshots/snapshot-keeps-suffix.json?raw';
export { default as 'late-snapshot' } from '../snapshots/late-snapshot.json?raw';
