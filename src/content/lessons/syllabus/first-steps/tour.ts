import { TOUR_ID } from '../../next-lesson.ts';
import type { Lesson } from '../../types.ts';
import tourRun from './tour.json?raw';

/** What the page can do, tried on a cluster that is the reader's own. It is in no list of lessons. */
export const tour: Lesson = {
  id: TOUR_ID,
  part: 'first-steps',
  title: 'Two-minute tour',
  goal: 'Run a cluster, crash a server, write to it, go back in time and share a moment.',
  misconception: '',
  minutes: 2,
  sections: [],
  teacher: 'For whoever is here for the first time. It asks nothing and can be left at any step.',
  runs: { main: { text: tourRun } },
  steps: [
    {
      id: 'first-election',
      text: 'Five servers start as followers. The ring around each is a timer: the first to run out asks for votes.',
      at: 'start',
      task: {
        instruction: 'Press Play, and watch until a server leads.',
        until: { condition: 'leaderElected', args: { server: 0 } },
        hint: 'Play is below the picture. The space bar does the same.',
        because:
          'Its timer ran out, and a majority of the servers voted for it. The dash in its log is a no-op, the first entry of its term: it changes no data.',
      },
    },
    {
      id: 'crash',
      text: 'A crown marks the leader. The number on a server is its term, which only grows.',
      task: {
        instruction: 'Double-click the leader, or double-tap it. It crashes.',
        until: { condition: 'serverCrashes', args: { server: 0 } },
        hint: 'Or select it and press C.',
        because: 'A crashed server sends nothing, so the heartbeats of a leader stop with it.',
      },
      claims: ['terms-only-grow'],
    },
    {
      id: 'new-leader',
      text: 'When the leader is silent, a follower’s timer runs out. It starts a new term and asks for votes.',
      task: {
        instruction: 'Press Play again, and watch until there is a new leader.',
        until: { condition: 'leaderElected', args: { server: 0 } },
        hint: 'If a follower crashed instead of the leader, crash the leader too.',
        because: 'Its timer ran out before a heartbeat came, and a majority voted for it.',
      },
      why: true,
    },
    {
      id: 'restart',
      text: 'Three of five servers are a majority. So the cluster goes on while one is down.',
      task: {
        instruction: 'Double-click the server that is down, or double-tap it. It restarts.',
        until: { condition: 'serverRestarts', args: { server: 0 } },
        hint: 'Or select it and press C. It comes back as a follower.',
        because: 'Its term, its vote and its log were on its disk, so it goes on from there.',
      },
    },
    {
      id: 'write',
      text: 'Clients write to the cluster. The leader sends each write to all, and answers once a majority has it.',
      task: {
        instruction: 'Choose Write, send x=1, and watch it go round.',
        until: { condition: 'clientHears', args: { outcome: 'done' } },
        hint: 'The key W opens it as well. If the clock stands still, press Play.',
        because: 'A majority had stored the entry, so it was committed, and the leader answered the client.',
      },
    },
    {
      id: 'back',
      text: 'Everything that happened is on the timeline. Drag on it, or press the left arrow key, and go back a few events.',
    },
    {
      id: 'share',
      text: 'Each moment has a link of its own. After the tour the Share button, at the top, offers the link to what you see.',
    },
    {
      id: 'go-on',
      text: 'Nothing here can be broken: every act can be undone. The first lesson tells why there are several copies.',
    },
  ],
  quiz: [],
};
