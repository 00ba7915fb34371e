/** Reads and writes a link to a model checker query: `#model-checker?query=<packed value>`. */
import { linkMessages } from '../messages.ts';
import { decodePayload } from '../payload/decoder.ts';
import { encodePayload } from '../payload/encoder.ts';
import { isList } from '../payload/values.ts';
import { writePageLink } from '../page-paths.ts';
import type { LinkParameters } from '../parameters.ts';
import type { LinkedModelCheck } from '../types.ts';
import { packValue, unpackValue } from './packed-value.ts';

export const MODEL_CHECK_PARAMETERS: readonly string[] = ['query'];

/** The packed value is a list of the query and, if there is a run, the payload of a link to that run. */
export async function writeModelCheckLink({ query, startInRun }: LinkedModelCheck): Promise<string> {
  const runPayload =
    startInRun && encodePayload({ ...startInRun, end: startInRun.moment, branches: null, viewState: {}, title: '' });
  return `${writePageLink('modelChecker')}?query=${await packValue(runPayload ? [query, runPayload] : [query])}`;
}

/** Throws `InvalidLinkError` or `NewerLinkError` if the run can't be read. */
export async function readModelCheck(
  params: LinkParameters,
): Promise<{ readonly modelCheck: LinkedModelCheck } | { readonly problem: string }> {
  const unpacked = await unpackValue(params.get('query') ?? '');
  if ('problem' in unpacked) return unpacked;
  if (!isList(unpacked.value)) return { problem: linkMessages.damagedContents };
  const [query, runPayload] = unpacked.value;
  if (typeof runPayload !== 'string') return { modelCheck: { query, startInRun: null } };
  const { run, moment } = decodePayload(runPayload);
  return { modelCheck: { query, startInRun: { run, moment } } };
}
