/** What there is to do, for whoever looks for it by a word: it is done, or the place opens where it is done. */
import { actions, catalog, type CatalogCommand, type State, useStore } from '../store/index.ts';
import { openOptions } from '../components/rules/optionsShown.ts';
import { openClients } from '../components/clientSettings.ts';
import { openDial } from '../components/askedDial.ts';
import { words as dialogs } from '../views/dialogs/words.ts';
import { words as editor } from '../views/editor/words.ts';
import { words as experiment } from '../views/experiment/words.ts';
import { words as quiz } from '../views/quiz/words.ts';
import type { Act } from '../views/search/entries.ts';
import { actAs } from './keyboard.ts';
import { nameOf } from './keyRows.ts';
import { keyWords } from './keyWords.ts';
import { type Key, keys, onMessage, onServer } from './keys.ts';
import { words } from './words.ts';

/** Keys that need another key or a selection to mean anything, and what the reader is doing already. */
const UNSOUGHT: readonly Key['does'][] = ['server', 'card', 'menu', 'escape', 'search'];
/** They open or fold the side panel, which a lesson does not have. */
const OF_THE_PANEL: readonly Key['does'][] = [
  'why',
  'rules',
  'inspect',
  'safety',
  'network',
  'clientSettings',
  'notes',
  'events',
  'panel',
];
/** Commands that others stand for: each dial and option has its own line, and a link heals both ways where it is listed. */
const STOOD_FOR: readonly CatalogCommand['id'][] = ['setDial', 'setOption', 'healOneWay'];

const openDialog = (dialog: State['dialog']) => () => actions.openDialog(dialog);
const ask = (what: State['ask']) => () => actions.askAllRuns(what);
const openPage = (page: State['page']) => () => actions.setPage(page);

/** Every one under one name. On a Mac, Mod is the command key. */
export function acts(mac: boolean): readonly Act[] {
  const hasPanel = useStore.getState().lesson === null;
  const ofKeys = keys.flatMap((key): readonly Act[] => {
    const { does, chords, group, commands } = key;
    if (typeof does !== 'string' || commands || UNSOUGHT.includes(does)) return [];
    if (!hasPanel && OF_THE_PANEL.includes(does)) return [];
    const about = { title: keyWords.does[does], help: keyWords.groups[group], key: nameOf(chords[0]!, mac) };
    return [{ id: does, ...about, run: () => actAs(key) }];
  });
  const ofRegistry = catalog.commands.flatMap((command): readonly Act[] => {
    const { id, label, help, key } = command;
    const run = runOf(command, hasPanel);
    if (run === null || STOOD_FOR.includes(id)) return [];
    return [{ id, title: label, help, key: key && nameOf(key, mac), run }];
  });
  const dials = catalog.dials.map(({ id, label, words: help }): Act => ({
    id,
    title: label,
    help,
    key: '',
    run: () => openDial(id),
  }));
  const options = catalog.options.map(({ id, of, label, words: help }): Act => ({
    // A command may have the same name.
    id: `option/${id}`,
    title: label,
    help,
    key: '',
    run: of ? openClients : openOptions,
  }));
  const ways = catalog.ways.map(({ id, how, label, words: gives }): Act => ({
    id: `way/${id}`,
    title: `Let clients read ${how}`,
    help: `${label}: ${gives}.`,
    key: '',
    run: () => actAs({ run: ({ command }) => command('setReads', { way: id }) }),
  }));
  return [...ofRegistry, ...ofKeys, ...ways, ...(hasPanel ? [...dials, ...options] : []), ...withoutKeys];
}

/** What has neither a key nor a command. */
const withoutKeys: readonly Act[] = [
  { id: 'newRun', title: dialogs.newRun.title, help: dialogs.newRun.serversNote, run: openDialog('newRun') },
  { id: 'stops', title: dialogs.stops.title, help: words.acts.stops, run: openDialog('stops') },
  { id: 'branches', title: dialogs.branches.title, help: words.acts.branches, run: openDialog('branches') },
  { id: 'quiz', title: quiz.title, help: quiz.sentence, run: openPage('quiz') },
  { id: 'experiment', title: experiment.title, help: words.acts.experiment, run: openPage('experiment') },
  { id: 'game', title: 'Break it', help: 'A game: one rule is off, and you play the network.', run: openPage('game') },
  {
    id: 'lost',
    title: 'Can a committed entry be lost?',
    help: 'Searches all runs from this moment.',
    run: ask({ question: { kind: 'committedLost' } }),
  },
  {
    id: 'ahead',
    title: 'What could come next?',
    help: 'Two steps ahead, by what would be different.',
    run: ask({ question: 'next' }),
  },
  {
    id: 'small',
    title: 'Check all runs of three servers',
    help: 'Model checking: an exhaustive search for a counterexample.',
    run: ask({ start: { kind: 'small' } }),
  },
  { id: 'editor', title: editor.title, help: words.acts.editor, run: openPage('editor') },
].map((act) => ({ ...act, key: '' }));

/** Null where the place of it is in a panel that is not there. */
function runOf({ id, subject, params }: CatalogCommand, hasPanel: boolean): (() => void) | null {
  // Its key may do something else to a server that is down or paused: here it is this very command.
  if (subject === 'server') {
    const run = onServer((server, { command }) => command(id, { server }));
    return () => actAs({ needs: 'server', run });
  }
  if (subject === 'message' && params.length === 1) {
    const run = onMessage((message, { command }) => command(id, { message }));
    return () => actAs({ needs: 'message', run });
  }
  if (subject === 'clock')
    return () => actAs({ run: ({ state, command }) => command(id, { clock: state.manual ? 'auto' : 'manual' }) });
  // A key for two commands begins with its own. Where the members are chosen, servers are added, too.
  const key = keys.find(({ commands }) => commands?.[0] === (subject === 'members' ? 'changeMembers' : id));
  if (key) return () => actAs(key);
  if (!hasPanel) return null;
  if (id === 'setReads' || params.some(({ type }) => type === 'client')) return openClients;
  return subject === 'option' ? openOptions : () => actions.openPanel(subject === 'rule' ? 'rules' : 'network');
}
