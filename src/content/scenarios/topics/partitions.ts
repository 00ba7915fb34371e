/** The scenario files of one syllabus topic, by their names in links. They are downloaded together. */
export { default as 'minority-partition' } from '../faults/minority-partition.json?raw';
export { default as 'deposed-leader-commits' } from '../commit/deposed-leader-commits.json?raw';
