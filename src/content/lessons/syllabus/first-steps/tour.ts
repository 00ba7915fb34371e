import { TOUR_ID } from '../../next-lesson.ts';
import type { Lesson } from '../../types.ts';
import tourRun from './tour.json?raw';

/** A hands-on introduction to the page's controls. The tour is not listed in the syllabus. */
export const tour: Lesson = {
  id: TOUR_ID,
  topic: 'first-steps',
  title: 'Two-minute tour',
  goal: 'Run a cluster, crash a server, write a value, step back in time and share a link.',
  misconception: '',
  minutes: 2,
  sections: [],
  instructorNotes: 'This tour is for first-time visitors. It has no questions, and students can leave it at any step.',
  runs: { main: { text: tourRun } },
  steps: [
    {
      id: 'first-election',
      text: 'These five servers form a Raft cluster, and they all start as followers. The ring around each server is its election timer. When a server’s timer expires, that server asks the other servers to elect it leader.',
      startMarker: 'start',
      task: {
        instruction: 'Press Play, and watch until a leader is elected.',
        // `server: 0` matches any server.
        completedWhen: { condition: 'leaderElected', args: { server: 0 } },
        hint: 'The Play button is below the cluster. You can also press the space bar.',
        because:
          'One server’s election timer expired, and a majority of the servers voted for that server. The dash in the new leader’s log is a no-op: an entry that starts the leader’s term and changes no data.',
      },
    },
    {
      id: 'crash',
      text: 'A crown marks the leader. The number on each server is its current term, a counter that increases with each new election.',
      task: {
        instruction: 'Double-click or double-tap the leader to crash it.',
        completedWhen: { condition: 'serverCrashes', args: { server: 0 } },
        hint: 'You can also select the leader and press C.',
        because:
          'A crashed server sends no messages. When the leader crashes, the followers stop receiving its heartbeats, the regular messages that reset their election timers.',
      },
      claims: ['terms-only-grow'],
    },
    {
      id: 'new-leader',
      text: 'Without heartbeats from the leader, a follower’s election timer expires. That follower starts a new term and requests votes from the other servers.',
      task: {
        instruction: 'Press Play again, and watch until a new leader is elected.',
        completedWhen: { condition: 'leaderElected', args: { server: 0 } },
        hint: 'If you crashed a follower instead of the leader, crash the leader too.',
        because:
          'A follower’s election timer expired before any heartbeat arrived, and a majority of the servers voted for that follower.',
      },
      showsWhyPanel: true,
    },
    {
      id: 'restart',
      text: 'Any three of the five servers form a majority, so the cluster keeps working while one server is down.',
      task: {
        instruction: 'Double-click or double-tap the crashed server to restart it.',
        completedWhen: { condition: 'serverRestarts', args: { server: 0 } },
        hint: 'You can also select the crashed server and press C. A server restarts as a follower.',
        because: 'The server had saved its term, its vote and its log to disk, so it restarts with all three intact.',
      },
    },
    {
      id: 'write',
      text: 'Clients send their writes to the leader. The leader replicates each write to the followers, and responds to the client once a majority of the servers has stored the write.',
      task: {
        instruction: 'Choose Write, send x=1, and watch the leader replicate it.',
        // `clientHears` is the condition that a client receives a response.
        completedWhen: { condition: 'clientHears', args: { outcome: 'done' } },
        hint: 'You can also press W to start a write. If the simulation is paused, press Play.',
        because:
          'A majority of the servers stored the new log entry, so the entry was committed and the leader responded to the client.',
      },
    },
    {
      id: 'back',
      text: 'The timeline records every event. To go back a few events, drag along the timeline or press the left arrow key.',
    },
    {
      id: 'share',
      text: 'You can link to any point in a run. After the tour, use the Share button at the top of the page to get a link to what you see.',
    },
    {
      id: 'go-on',
      text: 'You can undo every action, so feel free to experiment. The first lesson explains why a service keeps its data on several servers.',
    },
  ],
  quizItemIds: [],
};
