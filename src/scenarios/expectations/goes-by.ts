import { configurationOf } from '../../raft/configuration.ts';
import { configurationSchema } from '../format/servers.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, configurationText, checkEachServer } from './parts.ts';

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
