import { requestVotes, CANDIDACY_PARAMS, runCandidacy } from './candidacy.ts';
import type { ScenarioVerb } from './define.ts';

export const campaign: ScenarioVerb = {
  id: 'campaign',
  params: CANDIDACY_PARAMS,
  help: 'The server times out once and exchanges RequestVote with only the listed voters, whether or not it wins. All other messages stay in flight.',
  perform: (context, args) => runCandidacy(context, args, requestVotes),
};
