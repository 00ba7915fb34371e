/** Who belongs to the cluster: as the leader has it, and while nobody leads, as the newest entry says. */
import * as v from 'valibot';
import { currentConfiguration } from '../../../sim/index.ts';
import { configurationSchema, serverListSchema } from '../values/servers.ts';
import { defineExpectation } from './define.ts';
import { describeMismatch, configurationText, serverListText } from './helpers.ts';

export const members = defineExpectation({
  id: 'members',
  schema: v.pipe(
    configurationSchema('“members”'),
    v.description('The voters of the cluster; "S1 S2 S3 -> S3 S4 S5" while old and new ones must both agree.'),
  ),
  check: ({ world }, wanted) =>
    describeMismatch('The members', wanted || 'nobody', configurationText(currentConfiguration(world)), 'are'),
});

export const learners = defineExpectation({
  id: 'learners',
  schema: v.pipe(serverListSchema('“learners”'), v.description('Members that have no vote yet.')),
  check({ world }, wanted) {
    const ids = wanted.map((name) => Number(name.slice(1))).sort((a, b) => a - b);
    return describeMismatch(
      'The learners',
      serverListText(ids),
      serverListText(currentConfiguration(world).learners),
      'are',
    );
  },
});
