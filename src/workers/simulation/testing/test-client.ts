/** The page's end of a real channel, with the real handler at the other end. */
import { MessageChannel } from 'node:worker_threads';
import type { MessagePortLike } from '../../rpc/port.ts';
import type { Frame, SimulationRequest, SimulationResponse, FrameViewport } from '../frame/types.ts';
import { serve } from '../serve.ts';

export type TestRequest = SimulationRequest extends infer R
  ? R extends SimulationRequest
    ? Omit<R, 'n'>
    : never
  : never;

export const TEST_VIEWPORT: FrameViewport = { logEnd: 0, logColumns: 40, selected: 0, inspected: 0, maxMessages: 100 };

export interface TestClient {
  ask(question: TestRequest): Promise<SimulationResponse>;
  /** The frame that answers; fails the test when the answer is none. */
  frame(question: TestRequest): Promise<Frame>;
  /** Every answer so far. */
  readonly answers: readonly SimulationResponse[];
  close(): void;
}

/** `wall` counts up by itself when it is not given: one millisecond at each look. */
export function openTestClient(wall: () => number = countingUp()): TestClient {
  const { port1, port2 } = new MessageChannel();
  serve(port2 as unknown as MessagePortLike, wall);
  port2.start();
  const answers: SimulationResponse[] = [];
  const waiting = new Map<number, (response: SimulationResponse) => void>();
  port1.on('message', (response: SimulationResponse) => {
    answers.push(response);
    waiting.get(response.n)?.(response);
  });
  let n = 0;
  async function ask(question: TestRequest): Promise<SimulationResponse> {
    n++;
    const answer = new Promise<SimulationResponse>((resolve) => waiting.set(n, resolve));
    port1.postMessage({ ...question, n });
    return await answer;
  }
  return {
    ask,
    async frame(question) {
      const response = await ask(question);
      if (response.type !== 'frame') throw new Error(JSON.stringify(response));
      return response.frame;
    },
    answers,
    close: () => port1.close(),
  };
}

function countingUp(): () => number {
  let looks = 0;
  return () => looks++;
}
