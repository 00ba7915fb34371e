/** The sentences of clients and of servers that serve them: which words, which rule, which mark. */
import type { ServerId } from '../../raft/core/types.ts';
import type { ClientHappening, ServingHappening } from '../../history/describe/client-happening.ts';
import { hollow, type Sentence, solid } from '../core/sentence.ts';
import type { Words } from './event-text.ts';

/** No rule allows the first two. */
const READ_BY = {
  any: '',
  leader: '',
  log: 'LR-2',
  readIndex: 'RI-3',
  lease: 'LL-3',
  follower: 'RI-4',
  applying: 'RI-4',
} as const;
const HELD_BY = { commit: 'RI-1', round: 'RI-2', leader: 'RI-5', apply: 'RI-4' } as const;

export function clientSentence(h: ClientHappening | ServingHappening, me: ServerId, w: Words): Sentence {
  switch (h.what) {
    case 'clientSends':
      return solid(w.clientSends(h), '');
    case 'clientReads':
      return solid(w.clientReads(h), '');
    case 'clientRegisters':
      return solid(w.clientRegisters(h), '');
    case 'clientQueues':
      return hollow(w.clientQueues(h), '');
    case 'clientRetries':
      return solid(w.clientRetries(h), '');
    case 'clientEnds':
      return solid(w.clientEnds(h), '');
    case 'clientSees':
      return solid(w.clientSees(h), '');
    case 'clientStopsReading':
      return solid(w.clientStopsReading(h), '');
    case 'clientHears':
      return (h.answer === 'registered' ? solid : hollow)(w.clientHears(h), '');
    case 'redirectsClient':
      return hollow(w.redirectsClient(me, h), h.transferee !== undefined ? 'LT-1' : h.leader === 0 ? 'LR-1' : 'AE-9');
    case 'answersClient':
      return solid(w.answersClient(me, h), 'LR-2');
    case 'answersRead':
      return solid(w.answersRead(me, h), READ_BY[h.by]);
    case 'refusesRead':
      return hollow(w.refusesRead(me, h), 'CL-1');
    case 'holdsRead': {
      // On arrival only what the client has seen makes a read wait for entries.
      const rule = h.waitsFor === 'apply' && h.client !== 0 ? 'RI-6' : HELD_BY[h.waitsFor];
      return (rule === 'RI-2' || rule === 'RI-5' ? solid : hollow)(w.holdsRead(me, h), rule);
    }
    case 'countsRound':
      return hollow(w.countsRound(me, h), 'RI-3');
    case 'answersFollower':
      return h.readIndex === null ? hollow(w.answersFollower(me, h), 'RI-5') : solid(w.answersFollower(me, h), 'RI-3');
    case 'renewsLease':
      return solid(w.renewsLease(me, h), 'LL-1');
    case 'honoursLease':
      return solid(w.honoursLease(me), 'LL-2');
    case 'opensSession':
      return solid(w.opensSession(me, h), 'CL-2');
    case 'expiresSession':
      return solid(w.expiresSession(me, h), 'CL-5');
    case 'skipsCommand':
      return hollow(w.skipsCommand(me, h), h.rule);
  }
}
