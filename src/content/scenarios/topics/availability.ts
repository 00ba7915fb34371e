/** The scenario files of one syllabus topic, by their names in links. They are downloaded together. */
export { default as 'back-with-term-17' } from '../availability/rejoin-after-partition.json?raw';
export { default as 'back-with-prevote' } from '../availability/rejoin-with-prevote.json?raw';
export { default as 'isolated-leader-steps-down' } from '../availability/isolated-leader-steps-down.json?raw';
export { default as 'deaf-leader' } from '../availability/one-way-partition.json?raw';
export { default as 'deaf-leader-check-quorum' } from '../availability/one-way-partition-check-quorum.json?raw';
export { default as 'deaf-leader-loyal-voters' } from '../availability/one-way-partition-stickiness.json?raw';
export { default as 'deaf-leader-prevote' } from '../availability/one-way-partition-prevote.json?raw';
export { default as 'few-links' } from '../availability/partial-connectivity.json?raw';
export { default as 'few-links-prevote' } from '../availability/partial-connectivity-prevote.json?raw';
export { default as 'prevote-alone' } from '../availability/prevote-without-check-quorum.json?raw';
export { default as 'prevote-check-quorum' } from '../availability/prevote-check-quorum.json?raw';
export { default as 'leadership-transfer' } from '../availability/leadership-transfer.json?raw';
export { default as 'transfer-target-crashes' } from '../availability/transfer-target-crashes.json?raw';
export { default as 'transfer-ignored' } from '../availability/transfer-with-stickiness.json?raw';
