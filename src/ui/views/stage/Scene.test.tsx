import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test } from 'vitest';
import type { ServerState, State, TimelineMessage } from '../../store/index.ts';
import { makeMessage, sceneMessages, scene, makeServer, sceneServers } from '../../testing/scene.ts';
import { showScene } from '../../testing/show-scene.ts';
import { arrangeStage, type ArrangementInput } from './layout/arrangement.ts';
import { createStageAnimator } from './layout/animator.ts';
import { Scene, type SceneProps } from './Scene.tsx';
import { placeSnapshotNotes, snapshotTransfersKey } from './servers/snapshot-notes.ts';

const { cuts, sides } = scene.network;
const input: ArrangementInput = { width: 1020, height: 520, size: 5, cuts, sides, moved: new Map(), labelled: [] };

interface Changes extends Partial<SceneProps> {
  readonly input?: Partial<ArrangementInput>;
  readonly state?: Partial<State>;
}

function draw({ state, ...changes }: Changes = {}): string {
  showScene(state);
  const arrangement = arrangeStage({ ...input, ...changes.input });
  const props: SceneProps = {
    arrangement,
    cluster: scene,
    messages: sceneMessages,
    inFlight: sceneMessages,
    groups: [],
    blocked: [],
    unanswered: [],
    snapshots: [],
    flaws: [],
    roles: (changes.cluster ?? scene).servers.map((one) => one?.role ?? 'follower'),
    selection: { kind: 'none' },
    glyphs: true,
    caught: [],
    crossed: [],
    movers: createStageAnimator(),
    eyes: { viewAs: 0, beliefs: new Map(), elsewhere: new Map() },
  };
  return renderToStaticMarkup(<Scene {...props} {...changes} />);
}

const count = (text: string, part: string) => text.split(part).length - 1;
const withServer = (changed: ServerState) => ({
  cluster: { ...scene, servers: sceneServers.map((one, id) => (id === changed.id ? changed : one)) },
});

describe('servers', () => {
  test('have their role as a shape, a word and a line on what matters', () => {
    const html = draw();
    for (const role of ['follower', 'candidate', 'leader']) expect(html).toContain(`data-role="${role}"`);
    for (const text of ['Leader', 'no new commits', 'Follower', 'following S1', 'voted for S4', 'still in term 3'])
      expect(html).toContain(`>${text}<`);
    for (const id of [1, 2, 3, 4, 5]) expect(html).toContain(`>S${id}<`);
  });

  test('have the number of their term beside its colour', () => {
    const html = draw({ ...withServer(makeServer(5, { currentTerm: 12 })) });
    expect(html).toContain('data-term="4" data-role="follower"');
    expect(html).toContain('>12</text>');
  });

  test('that are down are crossed out, have no timer and no role, and say since when', () => {
    const html = draw(withServer(makeServer(2, { status: 'down', since: 1_200_000 })));
    expect(html).toContain('data-status="down"');
    expect(html).toContain('>Down<');
    expect(html).toContain('crashed at 1.200 s');
    expect(count(html, 'stroke-dasharray="100 200"')).toBe(3);
  });

  test('that are paused say so', () => {
    expect(draw(withServer(makeServer(2, { status: 'paused', since: 1_000_000, inbox: 2 })))).toContain('2 queued');
  });

  test('run no election timer while they lead', () => {
    expect(count(draw(), 'stroke-dasharray="100 200"')).toBe(4);
  });

  test('ask for votes with a box per voter, a cross in the refused, and a bar after the majority', () => {
    const voting = makeServer(4, { role: 'candidate', currentTerm: 4, votes: [0, 2, 1, 0, 1, 0] });
    const html = draw(withServer(voting));
    expect(count(html, 'rx="2"')).toBeGreaterThanOrEqual(5);
    expect(html).toMatch(/class="[^"]*refused/);
    expect(html.match(/class="[^"]*granted/g)).toHaveLength(2);
    expect(html).toMatch(/class="[^"]*bar/);
  });

  test('show the selection and what the lasso holds', () => {
    const html = draw({ selection: { kind: 'server', server: 3 }, caught: [1, 2] });
    expect(html).toMatch(/class="[^"]*selected/);
    expect(html.match(/class="[^"]*caught/g)).toHaveLength(2);
  });
});

describe('beyond Figure 2', () => {
  const wide = (...ids: readonly number[]) => ({ arrangement: { ...arrangeStage(input), wide: ids } });

  test('who asks first has dashed ballots: a tick for yes, a cross for no', () => {
    const html = draw(withServer(makeServer(5, { role: 'preCandidate', votes: [0, 1, 2, 0, 0, 1] })));
    expect(html).toContain('>Pre-candidate<');
    const ballots = /data-asked="true">(.*?)<\/g><path[^>]*bar/.exec(html)![1]!;
    expect(count(ballots, '<rect')).toBe(5);
    expect(count(ballots, '<path')).toBe(3);
  });

  test('a leader that counts who answers has an arc for each server, and a bar after the majority', () => {
    const leader = makeServer(1, { role: 'leader', heard: [1, 2, 3, 5] });
    const html = draw({ ...withServer(leader), ...wide(1) });
    const arcs = (look: string) => count(new RegExp(`class="[^"]*${look}[^"]*" d="([^"]*)"`).exec(html)![1]!, 'M');
    expect([arcs('heard'), arcs('silent'), arcs('majority')]).toEqual([4, 1, 1]);
    // One offset drains all arcs that are left.
    expect(html).toContain('pathLength="400"');
    expect(draw()).not.toMatch(/class="[^"]*silent/);
  });

  test('a leader that hands over has its timer alone', () => {
    const html = draw({ ...withServer(makeServer(1, { role: 'leader', transferee: 2 })), ...wide(1) });
    expect(html).toContain('pathLength="100"');
    expect(html).not.toMatch(/class="[^"]*majority/);
    expect(html).toContain('>transferring to S2<');
  });

  test('requests that get no answer end in a hollow dot, and one word says it for all', () => {
    const when = { sentAt: 0, endAt: 1, sentBy: 7, endedBy: 8 };
    const ignored = (id: number, to: number): TimelineMessage => ({
      ...{ id, to, from: 5, kind: 'preVoteRequest', term: 4, count: 0, end: 'arrived', ignored: true },
      ...when,
    });
    const html = draw({ unanswered: [ignored(1, 1), ignored(2, 2)], input: { cuts: [], sides: [] } });
    expect(html.match(/class="[^"]*dot/g)).toHaveLength(2);
    expect(count(html, '>no reply<')).toBe(1);
    expect(count(html, '>ignoring S5<')).toBe(1);
  });

  test('a snapshot on its way is told beside its link, with its parts and what follows them', () => {
    const sending = [{ to: 5, last: 4, part: 3, of: 4, size: 10 }];
    const told = withServer(makeServer(1, { role: 'leader', lastIndex: 6, sending }));
    const arrangement = arrangeStage({ ...input, cuts: [], sides: [] });
    const cluster = { ...told.cluster, network: { ...scene.network, cuts: [] } };
    const snapshots = placeSnapshotNotes(snapshotTransfersKey(cluster, { kind: 'none' }), arrangement);
    const html = draw({ cluster, arrangement, snapshots });
    for (const text of ['InstallSnapshot, chunk 3 of 4', 'then', '5', '6']) expect(html).toContain(`>${text}<`);
  });
});

describe('messages', () => {
  test('have one glyph each, and words for at most six', () => {
    const many = Array.from({ length: 9 }, (_, i) =>
      makeMessage(i + 1, { from: (i % 5) + 1, to: ((i + 1) % 5) + 1, kind: i < 5 ? 'heartbeat' : 'append', count: 2 }),
    );
    const html = draw({ messages: many });
    expect(html.match(/data-kind="(heartbeat|append)" data-term/g)).toHaveLength(9);
    const said = count(html, '>Heartbeat<') + count(html, '>AppendEntries +2<');
    expect(said).toBeGreaterThan(3);
    expect(said).toBeLessThanOrEqual(6);
  });

  test('are lines without glyphs at high speed', () => {
    const html = draw({ glyphs: false });
    expect(html).not.toContain('Vote granted');
    expect(html).toContain('data-kind="voteGranted"');
  });

  test('that are held bear a pause mark', () => {
    const held = makeMessage(1, { fate: 'held', deliverAt: Infinity });
    expect(draw({ messages: [held] }).length).toBeGreaterThan(draw({ messages: [makeMessage(1)] }).length);
  });

  test('of the client come from its place outside the cluster, where it says what it knows', () => {
    const asking = { messages: [makeMessage(1, { from: 0, to: 1, kind: 'clientRequest', term: 0 })] };
    const html = draw({ ...asking, input: { clients: 1 } });
    for (const text of ['Client', 'sent q=1 to S1', 'Client write']) expect(html).toContain(`>${text}<`);
    expect(html).toMatch(/class="[^"]*waits[^"]*" d="M/);
    // Where it has no place they come all the same.
    const without = draw(asking);
    expect(without).toContain('data-kind="clientRequest"');
    expect(without).not.toContain('>Client<');
  });

  test('of the client tell a server nothing of what it knows', () => {
    const eyes = { viewAs: 3, beliefs: new Map(), elsewhere: new Map() };
    const html = draw({ eyes, input: { clients: 1 } });
    expect(html).toContain('>Client<');
    expect(html).not.toContain('to S1');
  });

  test('with both ends at unknown servers are left out', () => {
    expect(draw({ messages: [makeMessage(1, { from: 8, to: 9 })] })).not.toContain('Heartbeat');
  });
});

describe('the network', () => {
  const stops = (html: string) => count(html, 'stroke-width="2.2"');

  test('shows a partition that a line separates as a band, without discs and letters', () => {
    const html = draw();
    expect(html).toContain('url(#hatch-danger)');
    expect(stops(html)).toBe(0);
    expect(html).not.toContain('>A</text>');
  });

  test('shows any other partition as a disc on each cut link and a letter at each server', () => {
    const inside = [1, 3];
    const outside = [2, 4, 5];
    const crosswise = inside.flatMap((a) => outside.flatMap((b) => [[a, b] as const, [b, a] as const]));
    const html = draw({ input: { cuts: crosswise, sides: [inside, outside] } });
    expect(html).not.toContain('url(#hatch-danger)');
    expect(stops(html)).toBe(6);
    expect(count(html, '>A</text>')).toBe(2);
    expect(count(html, '>B</text>')).toBe(3);
  });

  test('shows a link that is cut one way with one disc and the way that works as an arrow', () => {
    const html = draw({ input: { cuts: [[1, 2]], sides: [] } });
    expect(stops(html)).toBe(1);
    expect(html).toMatch(/class="[^"]*works/);
  });

  test('shows where the band has stopped a message', () => {
    const when = { sentAt: 0, endAt: 0, sentBy: 7, endedBy: 8 };
    const blocked: TimelineMessage = {
      id: 9,
      from: 4,
      to: 1,
      kind: 'voteRequest',
      term: 4,
      count: 0,
      end: 'cut',
      ...when,
    };
    expect(stops(draw({ blocked: [blocked] }))).toBe(1);
  });
});

test('the only hint is at the leader, and neither in a lesson nor in front of a class', () => {
  expect(draw({ state: { hint: 'crashLeader', presenting: true } })).not.toContain('Double-click');
  expect(draw({ state: { hint: 'crashLeader' } })).toContain('Double-click to crash it.');
  expect(draw()).not.toContain('Double-click');
});

describe('through the eyes of S3', () => {
  const eyes = {
    viewAs: 3,
    beliefs: new Map([[1, { role: ['leads term 3'], line: ['last heard 12 ms ago'] }]]),
    elsewhere: new Map<number, string>(),
  };

  test('the others are dim and are what it believes them to be', () => {
    const html = draw({ eyes });
    expect(count(html, 'data-unknown="true" transform="translate')).toBe(8);
    expect(html).toContain('>leads term 3<');
    expect(html).toContain('>last heard 12 ms ago<');
    expect(html).not.toContain('no new commits');
    expect(html).toContain('>voted for S4<');
  });

  test('only what it has sent itself is plain', () => {
    const flights = draw({ eyes }).match(
      /<g[^>]*data-kind="voteRequest"[^>]*>|<g[^>]*flight[^>]*data-kind="voteGranted"[^>]*>/g,
    )!;
    for (const flight of flights.filter((one) => one.includes('flight')))
      expect(flight.includes('data-unknown')).toBe(flight.includes('voteRequest'));
  });

  test('the cut is dim: nobody tells a server which links are cut', () =>
    expect(draw({ eyes })).toMatch(/class="[^"]*network[^"]*" data-unknown="true"/));
});

test('beside another branch servers that differ say what they are there', () => {
  const eyes = { viewAs: 0, beliefs: new Map(), elsewhere: new Map([[4, 'In 1: leads term 4']]) };
  const html = draw({ eyes });
  expect(html).toContain('>In 1: leads term 4<');
  expect(html.match(/class="[^"]*differs/g)).toHaveLength(1);
});

test('on a phone too it says so where its own words stand, and covers nothing', () => {
  const phone = { width: 390, height: 300, cuts: [], sides: [], hasButton: true };
  const { slots } = arrangeStage({ ...input, ...phone });
  for (const id of [1, 2, 3, 4, 5]) {
    const { top, bottom } = slots[id]!;
    const elsewhere = new Map([[id, 'In 1: leads']]);
    const html = draw({ input: phone, eyes: { viewAs: 0, beliefs: new Map(), elsewhere } });
    const [, y] = /y="([\d.]+)"[^>]*>In 1: leads</.exec(html)!;
    expect(Number(y)).toBeGreaterThan(top);
    expect(Number(y)).toBeLessThanOrEqual(bottom);
  }
});

test('a pre-candidate has a short word where there is no room for a long one', () => {
  const asking = withServer(makeServer(3, { role: 'preCandidate' }));
  expect(draw(asking)).toContain('>Pre-candidate<');
  const phone = { width: 390, height: 300, cuts: [], sides: [], hasButton: true };
  expect(draw({ ...asking, input: phone })).toContain('>PreVote<');
});

test('a disk write under way stands beside its server while time stands still', () => {
  const writing = withServer(makeServer(2, { writesUnderWay: 1 }));
  expect(draw(writing)).toMatch(/class="[^"]*write/);
  expect(draw({ ...writing, state: { playing: true } })).not.toMatch(/class="[^"]*write/);
  // S2 has its words on the right, S5 on the left: the headline covers neither.
  const signFrom = (id: number) => {
    const html = draw(withServer(makeServer(id, { writesUnderWay: 1 })));
    const xOf = (thing: RegExp) => Number(thing.exec(html)![1]);
    const token = xOf(new RegExp(`translate\\(([\\d.]+) [\\d.]+\\)"><path[^>]*></path><text[^>]*>S${id}<`));
    return xOf(/class="[^"]*write[^"]*" transform="translate\(([\d.]+)/) - token;
  };
  expect(signFrom(2)).toBeLessThan(0);
  expect(signFrom(5)).toBeGreaterThan(0);
});

test('under the manual clock a message that waits is not marked as held back', () => {
  const held = { messages: [makeMessage(1, { fate: 'held', deliverAt: Infinity })] };
  expect(draw(held)).toMatch(/class="[^"]*plate[^"]*" r="8"/);
  expect(draw({ ...held, state: { manual: true } })).not.toMatch(/class="[^"]*plate[^"]*" r="8"/);
});

test('groups that decide are outlined, and majorities that did not meet are numbered', () => {
  const both = draw({
    groups: [
      { look: 'old', servers: [1, 2, 3] },
      { look: 'new', servers: [3, 4, 5] },
    ],
  });
  expect(both.match(/<path class="[^"]*old/g)).toHaveLength(1);
  expect(both.match(/<path class="[^"]*new/g)).toHaveLength(1);
  expect(both).not.toContain('no server');
  const apart = draw({
    groups: [
      { look: 'first', servers: [2, 3] },
      { look: 'second', servers: [1, 4, 5] },
    ],
  });
  expect(apart.match(/<g class="[^"]*number/g)).toHaveLength(2);
  expect(apart).toContain('no server');
});
