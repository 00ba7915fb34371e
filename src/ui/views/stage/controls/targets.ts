/** The things of the stage as the pointer, the keyboard and the menus mean them. */
import type { StageTarget } from '../../../geometry/stage/hit-testing.ts';
import { distance, type Point } from '../../../geometry/plane.ts';
import { actions, type Selection, type State } from '../../../store/index.ts';
import { isOfferedForServer } from '../../../components/commands/available-commands.ts';
import type { Arrangement } from '../layout/arrangement.ts';

export type { StageTarget };

/** As an attribute of the element that stands for it. */
export function targetKey(thing: StageTarget): string {
  switch (thing.kind) {
    case 'client':
      return `client ${thing.client}`;
    case 'server':
      return `server ${thing.server}`;
    case 'message':
      return `message ${thing.message}`;
    case 'link':
      return `link ${thing.from} ${thing.to}`;
  }
}

export function targetFromKey(key: string | undefined): StageTarget | null {
  const [kind, first, second] = (key ?? '').split(' ');
  if (kind === 'client') return { kind, client: Number(first) };
  if (kind === 'server') return { kind, server: Number(first) };
  if (kind === 'message') return { kind, message: Number(first) };
  return kind === 'link' ? { kind, from: Number(first), to: Number(second) } : null;
}

export const isSelected = (thing: StageTarget, selection: Selection): boolean =>
  selection.kind !== 'none' &&
  selection.kind !== 'entry' &&
  selection.kind !== 'event' &&
  targetKey(selection) === targetKey(thing);

export type StageActionContext = Pick<State, 'servers' | 'messages' | 'network' | 'size'>;

/** Where a double click fell. */
interface Clicked {
  readonly at: Point;
  readonly arrangement: Pick<Arrangement, 'positions' | 'ring'>;
  readonly playing: boolean;
}
/** The timer ring starts this many token radii from the center. */
const TIMER_RING = 1.1;

/** The obvious act of a double click; '' when there was nothing to do or it was done, else why not. */
export function runDefaultAction(
  thing: StageTarget,
  { servers }: StageActionContext,
  clicked: Clicked | null = null,
): Promise<string> {
  if (thing.kind === 'message') return actions.command('deliver', { message: thing.message });
  if (thing.kind === 'client') actions.openDialog('write');
  if (thing.kind === 'link' || thing.kind === 'client') return Promise.resolve('');
  const { server } = thing;
  const onDial = clicked ? actOnTimerRing(server, servers, clicked) : undefined;
  return actions.command(onDial ?? (servers[server]?.status === 'down' ? 'restart' : 'crash'), { server });
}

/** While time stands still the ring around a server is a button of its own: its timer runs out. */
function actOnTimerRing(
  id: number,
  servers: StageActionContext['servers'],
  { at, arrangement, playing }: Clicked,
): 'timeout' | 'checkQuorum' | undefined {
  const server = servers[id];
  const middle = arrangement.positions[id];
  if (playing || !server || !middle || distance(at, middle) <= TIMER_RING * arrangement.ring.radius) return undefined;
  return (['timeout', 'checkQuorum'] as const).find((act) => isOfferedForServer(act, server));
}
