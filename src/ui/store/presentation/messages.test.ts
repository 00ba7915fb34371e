import { describe, expect, test, vi } from 'vitest';
import type { Lesson } from '../../../content/lessons/types.ts';
import { initialState, type State } from '../state.ts';
import type { PresentationChannel } from './channel.ts';
import { parseNotesWindowMessage, parseProjectorMessage } from './messages.ts';
import { buildSpeakerNotes } from './speaker-notes.ts';
import { createNotesConnection } from './notes-connection.ts';
import { createProjectorConnection } from './projector-connection.ts';

const scene: State = {
  ...initialState,
  clock: 1_288_000,
  headline: { term: 4, text: 'S4 asks for votes', support: 'S1 still leads term 3.', broken: false },
};
const talk = { since: null, before: 0 };
const lesson: Lesson = {
  id: 'a',
  part: 'elections',
  title: 'A vote',
  goal: '',
  misconception: '',
  minutes: 3,
  sections: [],
  teacher: 'Ask twice.',
  runs: {},
  steps: [
    {
      id: 'one',
      text: 'Look at S4.',
      speakerNotes: 'Wait for the room.',
      question: {
        text: 'Who votes?',
        prompt: {
          kind: 'choice',
          answers: [
            { text: 'S3', right: true },
            { text: 'Nobody', misconception: 'Votes are refused.', because: 'S3 grants it.' },
          ],
        },
        until: 'end',
        observation: null,
        because: 'It is free to.',
      },
    },
    { id: 'two', text: 'It leads.' },
  ],
  quiz: [],
};
const taught = (handCounts: readonly number[] = [0, 0]): State => ({
  ...scene,
  presenting: true,
  blank: false,
  lesson: {
    lesson,
    fromScenario: false,
    position: { step: 0, phase: 'asking', jumped: false, answer: null, observed: [] },
    draft: null,
    grade: null,
    handCounts,
  } as NonNullable<State['lesson']>,
});

/** Lines that hear each other, as windows of one browser do; what is said is copied on its way. */
function channel(): () => PresentationChannel {
  const ends = new Set<(message: unknown) => void>();
  return () => {
    let own = (_: unknown) => {};
    return {
      send(message) {
        for (const hear of ends) if (hear !== own) hear(structuredClone(message));
      },
      listen(heard) {
        own = heard;
        ends.add(heard);
      },
      close: () => void ends.delete(own),
    };
  };
}

function presentationOn(line: PresentationChannel, presentation: string, state: () => State = taught) {
  const listeners = new Set<() => void>();
  const did: string[] = [];
  let time = 0;
  const timers: (() => void)[] = [];
  const end = createProjectorConnection({
    channel: line,
    id: presentation,
    store: {
      getState: () => ({ ...state(), notesWindowOpen: true }),
      subscribe: (listener) => {
        const changed = () => listener(state(), state());
        listeners.add(changed);
        return () => void listeners.delete(changed);
      },
    },
    environment: {
      time: () => time,
      after: (_, callback) => {
        timers.push(callback);
        return () => void timers.splice(timers.indexOf(callback), 1);
      },
      loadTalkTimer: () => JSON.stringify(talk),
      saveTalkTimer: () => {},
    },
    runCommand: (command) => did.push(command),
    setHandCount: (option, count) => did.push(`hands ${option} ${count}`),
    getNextLessonTitle: () => '',
    setNotesWindowOpen: (open) => did.push(open ? 'speaker' : 'nobody'),
  });
  return {
    ...end,
    did,
    changed: () => listeners.forEach((listener) => listener()),
    pass: (by: number) => (time += by),
    silence: () => timers.splice(0).forEach((callback) => callback()),
  };
}

describe('what the speaker is told', () => {
  test('is what the presentation hides: the notes, the next step, which answer is right', () => {
    const note = buildSpeakerNotes(taught([3, 1]), talk, 'Nobody wins');
    expect(note).toMatchObject({
      title: 'A vote',
      step: 1,
      of: 2,
      text: 'Look at S4.',
      phase: 'asking',
      own: 'Wait for the room.',
      teacher: 'Ask twice.',
      next: 'It leads.',
      question: { ask: 'Who votes?', hands: [3, 1] },
    });
    expect(note.question?.options.map(({ right }) => right)).toEqual([true, false]);
  });

  test('tells what comes after the last step, and at the end which lesson', () => {
    const at = (phase: 'explaining' | 'ended'): State => {
      const { lesson: open, ...rest } = taught();
      return { ...rest, lesson: { ...open!, position: { ...open!.position, step: 1, phase } } };
    };
    expect(buildSpeakerNotes(at('explaining'), talk, 'Nobody wins').next).toBe(
      'This is the last step. The next lesson is “Nobody wins”.',
    );
    expect(buildSpeakerNotes(at('ended'), talk, 'Nobody wins').next).toBe('Next lesson: Nobody wins');
    expect(buildSpeakerNotes(at('ended'), talk, '').next).toBe('There are no more lessons.');
  });

  test('is, without a lesson, what is true now', () => {
    const note = buildSpeakerNotes({ ...scene, blank: false, lesson: null }, talk, '');
    expect(note).toMatchObject({ title: '', of: 0, question: null, headline: scene.headline.text, clock: '1.288 s' });
  });
});

describe('messages', () => {
  const note = { kind: 'note', presentation: 'w', note: buildSpeakerNotes(taught(), talk, '') };

  test('of this version are heard', () => {
    expect(parseProjectorMessage(structuredClone(note))).toEqual(note);
    expect(parseProjectorMessage({ kind: 'closed', presentation: 'w' })).not.toBeNull();
    expect(parseNotesWindowMessage({ kind: 'ask', presentation: '' })).not.toBeNull();
    expect(parseNotesWindowMessage({ kind: 'hands', presentation: 'w', option: 1, count: 12 })).not.toBeNull();
    expect(parseNotesWindowMessage({ kind: 'act', presentation: 'w', act: 'reveal' })).not.toBeNull();
  });

  test.each([
    null,
    undefined,
    7,
    'ask',
    [],
    {},
    { kind: 'ask' },
    { kind: 'act', presentation: '', act: 'next' },
    { kind: 'act', presentation: 'w', act: 'toString' },
    { kind: 'hands', presentation: 'w', option: -1, count: 1 },
    { kind: 'hands', presentation: 'w', option: 0, count: 1.5 },
    { kind: 'hands', presentation: 'w', option: 0, count: 1e9 },
    { kind: 'hands', presentation: 'w', option: '0', count: 1 },
    { kind: 'note', presentation: 'w', note: {} },
  ])('that are none are not: %j', (data) => {
    expect(parseNotesWindowMessage(data)).toBeNull();
    expect(parseProjectorMessage(data)).toBeNull();
  });

  test('with a part that is wrong are not', () => {
    for (const key of Object.keys(note.note))
      expect(parseProjectorMessage({ ...note, note: { ...note.note, [key]: Symbol.iterator } }), key).toBeNull();
  });
});

describe('the line between presentation and speaker', () => {
  test('tells what is shown as soon as it is asked, and again when it changes', () => {
    const join = channel();
    let hands = [0, 0];
    const presentation = presentationOn(join(), 'w', () => taught(hands));
    const speaking = createNotesConnection(join(), () => 0);
    expect(speaking.getState()).toMatchObject({ presentation: 'open', note: { title: 'A vote' } });
    hands = [4, 0];
    presentation.changed();
    expect(speaking.getState().note?.question?.hands).toEqual([4, 0]);
  });

  test('says a thing once while nothing changes', () => {
    const join = channel();
    const presentation = presentationOn(join(), 'w');
    const speaking = createNotesConnection(join(), () => 0);
    const changed = vi.fn();
    speaking.onChange(changed);
    presentation.changed();
    presentation.changed();
    expect(changed).not.toHaveBeenCalled();
  });

  test('carries the remote control, and the hands', () => {
    const join = channel();
    const presentation = presentationOn(join(), 'w');
    const speaking = createNotesConnection(join(), () => 0);
    speaking.sendCommand('next');
    speaking.setHandCount(1, 12);
    expect(presentation.did).toEqual(['speaker', 'speaker', 'next', 'speaker', 'hands 1 12']);
  });

  test('follows the presentation that answered first: a second one neither takes over nor is moved', () => {
    const join = channel();
    const first = presentationOn(join(), 'first');
    const speaking = createNotesConnection(join(), () => 0);
    const second = presentationOn(join(), 'second', () => ({ ...taught(), lesson: null }));
    second.changed();
    speaking.tick();
    speaking.sendCommand('next');
    expect(speaking.getState().note?.title).toBe('A vote');
    expect(first.did).toContain('next');
    expect(second.did).not.toContain('next');
  });

  test('is lost when the presentation closes, and found again by the next', () => {
    const join = channel();
    const presentation = presentationOn(join(), 'w');
    const speaking = createNotesConnection(join(), () => 0);
    presentation.close();
    expect(speaking.getState()).toMatchObject({ presentation: 'closed', note: { title: 'A vote' } });
    presentationOn(join(), 'another');
    speaking.tick();
    expect(speaking.getState().presentation).toBe('open');
  });

  test('is lost when nobody answers any more', () => {
    let time = 0;
    const join = channel();
    const line = join();
    presentationOn(line, 'w');
    const speaking = createNotesConnection(join(), () => time);
    line.close();
    time = 10_000;
    speaking.tick();
    expect(speaking.getState().presentation).toBe('closed');
  });

  test('tells the presentation when nobody speaks any more', () => {
    const join = channel();
    const presentation = presentationOn(join(), 'w');
    const speaking = createNotesConnection(join(), () => 0);
    speaking.leave();
    expect(presentation.did.at(-1)).toBe('nobody');
    speaking.tick();
    expect(presentation.did.at(-1)).toBe('speaker');
    presentation.silence();
    expect(presentation.did.at(-1)).toBe('nobody');
  });

  test('keeps the clock of the talk at the presentation, whichever window asks', () => {
    const join = channel();
    const presentation = presentationOn(join(), 'w');
    const speaking = createNotesConnection(join(), () => 0);
    speaking.sendCommand('start');
    presentation.pass(60_000);
    speaking.sendCommand('stop');
    speaking.leave();
    const again = createNotesConnection(join(), () => 0);
    expect(again.getState().note?.talk).toEqual({ since: null, before: 60_000 });
    again.sendCommand('reset');
    expect(again.getState().note?.talk).toEqual({ since: null, before: 0 });
  });
});
