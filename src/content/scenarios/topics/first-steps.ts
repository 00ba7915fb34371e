/** The scenario files of one syllabus topic, by their names in links. They are downloaded together. */
export { default as 'three-servers' } from '../elections/three-servers.json?raw';
export { default as 'two-servers' } from '../elections/two-servers.json?raw';
