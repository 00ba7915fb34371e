import { actions, type State } from '../../store/index.ts';

export const NAVIGATION_PAGES = ['run', 'learn', 'practice', 'teach'] as const;

type NavigationItem = (typeof NAVIGATION_PAGES)[number] | 'help';

const ITEM_OF_PAGE: Readonly<Record<State['page'], NavigationItem>> = {
  run: 'run',
  learn: 'learn',
  savedScenarios: 'learn',
  editor: 'learn',
  practice: 'practice',
  quiz: 'practice',
  experiment: 'practice',
  logEditor: 'practice',
  modelChecker: 'practice',
  game: 'practice',
  teach: 'teach',
  help: 'help',
};

/** Selects the navigation item that the open page belongs to. A lesson belongs to Learn. */
export const selectCurrentItem = ({ page, lesson }: State): NavigationItem =>
  page === 'run' && lesson !== null ? 'learn' : ITEM_OF_PAGE[page];

/** Returns the props of an item's link. An open lesson takes the Playground's place, so that link ends the lesson. */
export const navigationLinkProps = (page: NavigationItem, currentItem: NavigationItem) =>
  ({
    page,
    // The tour finds the controls that it points at by this attribute.
    'data-tour': page,
    'aria-current': page === currentItem ? 'page' : undefined,
    onClick: page === 'run' ? actions.leaveLesson : undefined,
  }) as const;
