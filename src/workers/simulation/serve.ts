/** Puts a handler at the end of a channel. An inquiry's answer comes when it is ready, whatever was answered meanwhile. */
import type { HistoryOptions } from '../../history/index.ts';
import { createSimulationService } from './service.ts';
import type { MessagePortLike } from '../rpc/port.ts';
import type { SimulationRequest } from './frame/types.ts';

export function serve(port: MessagePortLike, wall: () => number, options: HistoryOptions = {}): void {
  const handle = createSimulationService(wall, options);
  port.addEventListener('message', ({ data }) => {
    const answer = handle(data as SimulationRequest);
    if (answer instanceof Promise) void answer.then((later) => port.postMessage(later));
    else port.postMessage(answer);
  });
}
