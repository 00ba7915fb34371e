/** Checks a scenario file's expectation about the configuration that each server uses. */
import { configurationOf } from '../../../raft/core/configuration.ts';
import { configurationSchema } from '../values/servers.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, configurationText, checkEachServer } from './helpers.ts';

/** The expected value is given per server, because servers can use different configurations at the same time. */
export const serverConfiguration = defineExpectation({
  id: 'configuration',
  schema: perServerSchema(
    'configuration',
    'The voters in the configuration that each server currently uses.',
    configurationSchema('A configuration'),
  ),
  check: (history, expectedByServer) =>
    checkEachServer(history, expectedByServer, ({ server }, expected, name) =>
      describeMismatch(
        `${name}’s configuration`,
        expected || 'none',
        configurationText(configurationOf(server, history.world.options)),
      ),
    ),
});
