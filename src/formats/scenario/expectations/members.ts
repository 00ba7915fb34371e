/**
 * Expectations for the cluster's configuration. That is the leader's configuration, or the newest configuration entry
 * if there is no leader.
 * `check` returns '' if the expectation holds, and otherwise a failure message.
 */
import * as v from 'valibot';
import { currentConfiguration } from '../../../sim/index.ts';
import { configurationSchema, serverListSchema } from '../values/servers.ts';
import { defineExpectation } from './define.ts';
import { describeMismatch, configurationText, serverListText } from './helpers.ts';
import { serverId } from '../values/schemas.ts';

export const members = defineExpectation({
  id: 'members',
  schema: v.pipe(
    configurationSchema('“members”'),
    v.description('The voting members of the cluster. Write a joint configuration as "S1 S2 S3 -> S3 S4 S5".'),
  ),
  check: ({ world }, expectedServers) =>
    describeMismatch('Voting members', expectedServers || 'none', configurationText(currentConfiguration(world))),
});

export const learners = defineExpectation({
  id: 'learners',
  schema: v.pipe(serverListSchema('“learners”'), v.description('The learners (non-voting members) of the cluster.')),
  check({ world }, expectedServers) {
    const ids = expectedServers.map(serverId).sort((a, b) => a - b);
    return describeMismatch('Learners', serverListText(ids), serverListText(currentConfiguration(world).learners));
  },
});
