import { requestVotes, CANDIDACY_PARAMS, runCandidacy } from './candidacy.ts';
import type { ScenarioVerb } from './define.ts';

export const campaign: ScenarioVerb = {
  id: 'campaign',
  params: CANDIDACY_PARAMS,
  help: 'The server times out once and asks these voters alone, whatever they answer. Everything else waits.',
  perform: (stage, args) => runCandidacy(stage, args, requestVotes),
};
