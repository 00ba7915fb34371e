/** The scenario files of one syllabus topic, by their names in links. They are downloaded together. */
export { default as 'figure-8' } from '../commit/figure-8.json?raw';
export { default as 'figure-8-three-servers' } from '../commit/figure-8-three-servers.json?raw';
export { default as 'figure-8-with-rule' } from '../commit/figure-8-with-rule.json?raw';
export { default as 'figure-8-own-term' } from '../commit/figure-8-own-term.json?raw';
