/**
 * The commands of a run as one text, each as: the time since the one before (nothing for none), its place among the
 * events of that instant, the letter of its shape, its arguments. `681944.hy24200` is: 0.68 s later, after one event
 * there, a client writes y = 42. Since every part tells where it ends, a command needs no brackets and few commas, and
 * compresses to half of what it takes as a list.
 */
import {
  commandDefinition,
  type CommandName,
  type CommandParam,
  findCommand,
  FIRST_CLIENT,
  type RunCommand,
} from '../../../sim/index.ts';
import { COMMAND_LETTERS, OMITTED_ARGS, type CommandLayout, COMMAND_LAYOUTS, KEYWORDS } from './codes.ts';
import { NewerLinkError, InvalidLinkError } from './errors.ts';
import { createCommandTextReader, type CommandTextReader, encodeSmallNumber } from './command-text.ts';
import { linkMessages } from '../messages.ts';

/** As many as a run may have. */
const MAX_COMMANDS = 100_000;

/** `from`: the time before which none of them lies. */
export function encodeCommands(commands: readonly RunCommand[], from: number, shapes = COMMAND_LAYOUTS): string {
  let [at, after, message] = [from, -1, 0];
  const texts = commands.map((command) => {
    const time = command.at - at;
    const place = time === 0 ? command.after - after - 1 : command.after;
    const shape = layoutOf(command, shapes);
    const args = paramsOf(shape).map(({ name, type }) => {
      const value = command.args[name]!;
      if (type !== 'message') return argument(type, value);
      // What is done to messages is mostly done to neighbours.
      const step = (value as number) - message;
      message = value as number;
      return argument('integer', step);
    });
    ({ at, after } = command);
    return `${time || ''}${formatCommandPosition(place)}${codeOf(shape, shapes)}${args.join('')}`;
  });
  return texts.join('');
}

/** Commands as they stood there: whoever calls it has them parsed. */
export function decodeCommands(raw: unknown, from: number, shapes = COMMAND_LAYOUTS): RunCommand[] {
  if (typeof raw !== 'string') throw new InvalidLinkError(linkMessages.commandsUnreadable);
  const reader = createCommandTextReader(raw);
  const commands: RunCommand[] = [];
  let [at, after, message] = [from, -1, 0];
  while (!reader.atEnd()) {
    const time = reader.digits();
    const place = readCommandPosition(reader);
    after = time === 0 ? after + place + 1 : place;
    at += time;
    const shape = readLayout(reader, shapes);
    const args: Record<string, unknown> = { ...OMITTED_ARGS[shape[0]] };
    for (const { name, type } of paramsOf(shape)) {
      if (type === 'message') message += reader.number();
      args[name] = type === 'message' ? message : readArgument(type, reader);
    }
    commands.push({ at, after, name: shape[0], args: args as RunCommand['args'] });
    if (commands.length > MAX_COMMANDS) throw new InvalidLinkError(linkMessages.tooManyCommands(MAX_COMMANDS));
  }
  return commands;
}

/** None, one, or so many. */
const formatCommandPosition = (place: number): string =>
  place === 0 ? '' : place === 1 ? '.' : `:${encodeSmallNumber(place)}`;

function readCommandPosition(reader: CommandTextReader): number {
  if (reader.skip('.')) return 1;
  return reader.skip(':') ? reader.small() : 0;
}

/** The shortest that says all arguments. */
function layoutOf({ name, args }: RunCommand, shapes: typeof COMMAND_LAYOUTS): CommandLayout {
  const leftOut = OMITTED_ARGS[name] ?? {};
  const fitting = shapes.filter(
    ([of, ...params]) =>
      of === name &&
      Object.keys(args).every(
        (arg) => params.includes(arg) || (arg in leftOut && String(leftOut[arg]) === String(args[arg])),
      ),
  );
  const [first = fullLayout(name), ...others] = fitting;
  return others.reduce((best, shape) => (shape.length < best.length ? shape : best), first);
}

/** Of a command that no letter stands for: it travels by its name, with all that it has. */
const fullLayout = (name: CommandName): CommandLayout => [
  name,
  ...commandDefinition(name).params.map((param) => param.name),
];
const BY_NAME = '!';

function codeOf(shape: CommandLayout, shapes: typeof COMMAND_LAYOUTS): string {
  const letter = COMMAND_LETTERS[shapes.indexOf(shape)];
  return letter ?? `${BY_NAME}${textOf(shape[0])}`;
}

function readLayout(reader: CommandTextReader, shapes: typeof COMMAND_LAYOUTS): CommandLayout {
  const code = reader.character();
  const shape = code === BY_NAME ? layoutNamed(reader.text(reader.small())) : shapes[COMMAND_LETTERS.indexOf(code)];
  if (shape === undefined) throw new NewerLinkError(linkMessages.unknownCommand);
  return shape;
}

function layoutNamed(name: string): CommandLayout | undefined {
  const definition = findCommand(name);
  return definition && fullLayout(definition.id);
}

function paramsOf([command, ...names]: CommandLayout): readonly {
  readonly name: string;
  readonly type: CommandParam['type'];
}[] {
  const declared = commandDefinition(command).params;
  return names.map((name) => ({ name, type: declared.find((param) => param.name === name)?.type ?? 'integer' }));
}

function argument(type: CommandParam['type'], value: RunCommand['args'][string]): string {
  switch (type) {
    case 'server':
    case 'target':
      return encodeSmallNumber(value as number);
    case 'client':
      return encodeSmallNumber((value as number | undefined) ?? FIRST_CLIENT);
    case 'message':
    case 'duration':
    case 'integer':
      return `${value as number},`;
    case 'choice': {
      const code = KEYWORDS.indexOf(value as string);
      return code < 0 ? `'${textOf(value as string)}` : encodeSmallNumber(code);
    }
    case 'text':
      return textOf(value as string);
    case 'servers':
      return `${(value as readonly number[]).map(encodeSmallNumber).join('')},`;
    case 'sides':
      return `${(value as readonly (readonly number[])[]).map((side) => side.map(encodeSmallNumber).join('')).join('/')},`;
  }
}

/** Its length says where it ends, so it may hold anything. */
const textOf = (text: string): string => `${encodeSmallNumber(text.length)}${text}`;

function readArgument(type: CommandParam['type'], reader: CommandTextReader): unknown {
  switch (type) {
    case 'server':
    case 'target':
    case 'client':
      return reader.small();
    case 'message':
    case 'duration':
    case 'integer':
      return reader.number();
    case 'choice':
      return reader.skip("'") ? reader.text(reader.small()) : keywordOf(reader.small());
    case 'text':
      return reader.text(reader.small());
    case 'servers':
      return readSides(reader).flat();
    case 'sides':
      return readSides(reader);
  }
}

function keywordOf(code: number): string {
  const word = KEYWORDS[code];
  if (word === undefined) throw new NewerLinkError(linkMessages.unknownWord);
  return word;
}

function readSides(reader: CommandTextReader): number[][] {
  const sides: number[][] = [[]];
  while (!reader.skip(',')) {
    if (reader.skip('/')) sides.push([]);
    else sides.at(-1)!.push(reader.small());
  }
  return sides;
}
