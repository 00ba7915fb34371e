import { describeEvent } from '../history/index.ts';
import { summarizeStep } from '../history/steps/summary.ts';
import { stepSentence } from '../narration/steps/step-sentence.ts';
import { commandSentence, findCommand } from '../sim/commands/index.ts';
import type { SimEvent } from '../sim/index.ts';
import { decodeStep } from '../sim/steps/definitions.ts';
import { formatList } from '../sim/util/english.ts';
import { winsIn } from './progress.ts';

const MAX_EARLIER_WINS = 3;

/** Says what the step that these events start with did. A board has no Steps list, so it adds what that list shows. */
export function describeStep(events: readonly SimEvent[]): string {
  const command = events.find((event) => event.command?.name === 'step')?.command;
  if (command?.name !== 'step') return '';
  const { name } = decodeStep(command.args.action);
  const sentenceFor = (part: readonly SimEvent[], stepName = name): string =>
    stepSentence({ id: command.args.id, name: stepName, summary: summarizeStep(stepName, part) });
  const main = events.find((event) => event.command?.name === name)?.command;
  const { cutsLink, restoresLink } = findCommand(name) ?? {};
  if (main && (cutsLink || restoresLink)) return `${commandSentence(main.name, main.args)} ${sentenceFor(events)}`;
  const responses = events.filter(({ id, operation }) => operation?.returnEventId === id);
  const read = responses.find(({ operation }) => operation!.readMode !== null && operation!.outcome === 'done');
  if (name === 'read' && read) {
    // Responses reach the clients last, so a read would seem to miss the commits that followed or overlapped it.
    const commits = events.filter((event) => describeEvent(event).outcomes.some(({ what }) => what === 'commits'));
    const isFirst = commits.length > 0 && commits[0]!.id > read.operation!.responseEventId;
    const others = events.filter((event) => event !== read);
    if (isFirst || responses.some(({ operation }) => operation!.readMode === null))
      return `${sentenceFor([read])} ${isFirst ? 'Afterward' : 'Meanwhile'}, ${sentenceFor(others, 'replicate').replace(/^The/, 'the')}`;
  }
  const earlierWins = winsIn(events)
    .slice(0, -1)
    .map(({ id, term }) => `S${id} wins term ${term}`);
  return earlierWins.length > 0 && earlierWins.length <= MAX_EARLIER_WINS
    ? `${formatList(earlierWins, 'and')}. Then ${sentenceFor(events)}`
    : sentenceFor(events);
}
