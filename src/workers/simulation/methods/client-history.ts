/** Questions about what the clients saw. Loaded with the checker, when the first run needs it. */
import { serializeHistory } from '../../../linearizability/serialization.ts';
import { operationBarsIn, linearizationTail } from '../../../history/linearizability-check/bars.ts';
import { checkLinearizabilityIn, checkLinearizability } from '../../../history/linearizability-check/verdict.ts';
import { compareReadModes } from '../../../history/linearizability-check/read-mode-comparison.ts';
import { clientHistory } from '../../../sim/clients/client-history.ts';
import type { ClientHistoryRequest, SimulationResponse } from '../frame/types.ts';
import { currentHistory, type SimulationSession } from '../session/session.ts';
import { takeChangedVerdict } from '../session/linearizability-verdict.ts';

export function answerAboutClients(
  showing: SimulationSession,
  request: ClientHistoryRequest,
  exhausted: () => boolean,
): SimulationResponse {
  const history = currentHistory(showing);
  const { n } = request;
  switch (request.type) {
    case 'verdict':
      showing.check = checkLinearizability;
      return { type: 'verdict', n, verdict: takeChangedVerdict(showing) };
    case 'bars':
      return { type: 'bars', n, bars: operationBarsIn(history, request.stretch, request.clients) };
    case 'order':
      return { type: 'order', n, order: linearizationTail(history) };
    case 'finding':
      return { type: 'finding', n, finding: checkLinearizabilityIn(history, request.stretch) };
    case 'sixWays':
      return { type: 'sixWays', n, compared: compareReadModes(history, exhausted) };
    case 'historyFile':
      return { type: 'historyFile', n, text: serializeHistory(clientHistory(history.world).recorded) };
  }
}
