/** Questions about what the clients saw. Loaded with the checker, when the first run needs it. */
import { writeHistory } from '../linearizability/write.ts';
import { barsIn, orderEnd } from '../sim/answers/bars.ts';
import { findingIn, findingOf } from '../sim/answers/finding.ts';
import { sixWays } from '../sim/answers/six-ways.ts';
import { clientHistory } from '../sim/clients/history.ts';
import type { HistoryInquiry, Response } from './protocol.ts';
import { presentOf, type Showing } from './showing.ts';
import { newVerdict } from './verdict.ts';

export function answerAboutClients(showing: Showing, request: HistoryInquiry, exhausted: () => boolean): Response {
  const history = presentOf(showing);
  const { n } = request;
  switch (request.type) {
    case 'verdict':
      showing.check = findingOf;
      return { type: 'verdict', n, verdict: newVerdict(showing) };
    case 'bars':
      return { type: 'bars', n, bars: barsIn(history, request.stretch, request.clients) };
    case 'order':
      return { type: 'order', n, order: orderEnd(history) };
    case 'finding':
      return { type: 'finding', n, finding: findingIn(history, request.stretch) };
    case 'sixWays':
      return { type: 'sixWays', n, compared: sixWays(history, exhausted) };
    case 'historyFile':
      return { type: 'historyFile', n, text: writeHistory(clientHistory(history.world).recorded) };
  }
}
