/** Arguments of commands, verbs and conditions: what a file may say for a parameter, there and back. */
import * as v from 'valibot';
import { MAX_SERVER_ID } from '../../../sim/commands/params.ts';
import { findSetting, FIRST_CLIENT, type Micros, SETTINGS } from '../../../sim/index.ts';
import { standardName, withStandardKeys } from '../../former-names.ts';
import type { VerbParam } from '../verbs/define.ts';
import type { StepActionArgs, StepActionValue, MessageRef } from '../types.ts';
import { clientSchema, clientId, clientName } from '../values/clients.ts';
import { type FileMessage, MESSAGE_FORM, messageSchema, readMessage, writeMessage } from './messages.ts';
import { serverListSchema } from '../values/servers.ts';
import {
  MAX_NUMBER,
  listSchema,
  toMicros,
  millisecondsSchema,
  toMilliseconds,
  onOffSchema,
  serverSchema,
  serverId,
  serverName,
  textSchema,
  integerSchema,
  keywordSchema,
} from '../values/schemas.ts';

/** Whatever takes arguments: a command, a verb, a condition. */
export interface Parameterized {
  readonly id: string;
  readonly params: readonly VerbParam[];
}
export type FileArgs = Readonly<Record<string, unknown>>;

/** What a file may say for the parameters, each under its name. */
export function argEntries({ id, params }: Parameterized): v.ObjectEntries {
  return Object.fromEntries(
    params.map((param) => {
      const schema = isSettingValue(id, param)
        ? settingValue
        : v.pipe(paramSchema(param), v.description(hintOf(param)));
      return [param.name, defaultOf(param) === undefined ? schema : v.exactOptional(schema)];
    }),
  );
}

/** Of what `argEntries` has let pass. */
export function readArgs({ id, params }: Parameterized, args: FileArgs): StepActionArgs {
  const given = params.filter(({ type, name }) => type !== 'client' || args[name] !== undefined);
  const read = Object.fromEntries(given.map((param) => [param.name, readValue(param, args[param.name])]));
  if (!changesSetting(id) || !countsMillis(read['dial'])) return read;
  return { ...read, value: toMicros(read['value'] as number) };
}

/** What stands for nothing is left out: no server in particular, no servers, no index, "" and "none". */
export function writeArgs({ id, params }: Parameterized, args: StepActionArgs): FileArgs {
  const told = params.filter((param) => defaultOf(param) === undefined || !isEmptyValue(args[param.name]));
  const file = withStandardKeys(
    Object.fromEntries(told.map((param) => [param.name, writeValue(param, args[param.name]!)])),
  );
  if (!changesSetting(id) || !countsMillis(args['dial'])) return file;
  return { ...file, value: toMilliseconds(args['value'] as Micros) };
}
const isEmptyValue = (value: StepActionValue | undefined): boolean =>
  value === undefined ||
  value === 0 ||
  value === 'none' ||
  (typeof value === 'object' && 'length' in value && value.length === 0) ||
  value === '';

const changesSetting = (id: string): boolean => id === 'setDial' || id === 'setClientDial';
/** A dial is turned in its own unit: milliseconds, or parts per thousand. */
const isSettingValue = (id: string, param: VerbParam): boolean => changesSetting(id) && param.name === 'value';
const countsMillis = (dial: unknown): boolean => findSetting(String(dial))?.unit === 'ms';
const settingValue = v.pipe(
  millisecondsSchema('“value”', 0, toMilliseconds(Math.max(...SETTINGS.map(({ max }) => max)))),
  v.description(
    'The new value, in the unit of the setting: milliseconds, parts per thousand, operations per second, or a count.',
  ),
);

function paramSchema(param: VerbParam): v.GenericSchema {
  const name = `“${standardName(param.name)}”`;
  switch (param.type) {
    case 'server':
    case 'target':
      return serverSchema(name);
    case 'client':
      return clientSchema(name);
    case 'message':
      return messageSchema;
    case 'duration':
      return millisecondsSchema(name, toMilliseconds(param.min), toMilliseconds(param.max));
    case 'integer':
      return integerSchema(name, param.min, param.max);
    case 'choice':
      return param.choices.join() === 'on,off' ? onOffSchema(name) : keywordSchema(name, param.choices);
    case 'text':
      return textSchema(name);
    case 'sides':
      return listSchema(name, serverListSchema('Each side'), MAX_SERVER_ID);
    case 'servers':
      return serverListSchema(name);
    case 'index':
      return integerSchema(name, 1, MAX_NUMBER);
  }
}

function hintOf(param: VerbParam): string {
  if (param.type === 'target') return `${param.label}: a server such as "S1". Default: ${param.zero}.`;
  if (param.type === 'client') return `${param.label}, such as "C2". Default: C1.`;
  if (param.type === 'message') return `${param.label}: ${MESSAGE_FORM}.`;
  if (param.type === 'duration') return `${param.label}, in milliseconds.`;
  if (param.type === 'index') return `${param.label}: a log index. Optional.`;
  return `${param.label}.`;
}

function defaultOf(param: VerbParam): StepActionValue | undefined {
  if (param.type === 'client') return FIRST_CLIENT;
  if (param.type === 'target' || param.type === 'index') return 0;
  if (param.type === 'servers' && param.mayBeEmpty === true) return [];
  return 'default' in param ? param.default : undefined;
}

function readValue(param: VerbParam, value: unknown): StepActionValue {
  if (value === undefined) return defaultOf(param)!;
  switch (param.type) {
    case 'server':
    case 'target':
      return serverId(value as string);
    case 'message':
      return readMessage(value as FileMessage);
    case 'client':
      return clientId(value as string);
    case 'duration':
      return toMicros(value as number);
    case 'sides':
      return (value as string[][]).map((side) => side.map(serverId));
    case 'servers':
      return (value as string[]).map(serverId);
    default:
      return value as StepActionValue;
  }
}

function writeValue(param: VerbParam, value: StepActionValue): unknown {
  switch (param.type) {
    case 'server':
    case 'target':
      return serverName(value as number);
    case 'message':
      return writeMessage(value as number | MessageRef);
    case 'client':
      return clientName(value as number);
    case 'duration':
      return toMilliseconds(value as Micros);
    case 'sides':
      return (value as number[][]).map((side) => side.map(serverName));
    case 'servers':
      return (value as number[]).map(serverName);
    case 'choice':
      return standardName(value as string);
    default:
      return value;
  }
}
