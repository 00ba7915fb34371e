import { configurationOf } from '../../../raft/core/configuration.ts';
import { configurationSchema } from '../values/servers.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, configurationText, checkEachServer } from './helpers.ts';

/** Servers may differ in it: that is what makes a change of the members hard. */
export const serverConfiguration = defineExpectation({
  id: 'goesBy',
  schema: perServerSchema(
    'goesBy',
    'Who the voters are in the eyes of each server.',
    configurationSchema('The members'),
  ),
  check: (history, wanted) =>
    checkEachServer(history, wanted, ({ server }, expected, name) =>
      describeMismatch(
        `Who decides in the eyes of ${name}`,
        expected || 'nobody',
        configurationText(configurationOf(server, history.world.options)),
      ),
    ),
});
