import { selectShowsSteps, type State } from '#ui/store/index.ts';

/** On a phone, the Playground's menu has the links to the main pages. The welcome keeps them in view instead. */
export const selectHasNavigationInMenu = ({ page, lesson, isWelcomeOpen }: State): boolean =>
  page === 'run' && lesson === null && !isWelcomeOpen;

/** Live's panel has its tabs where the bottom navigation would be. Step by step keeps it on a tall phone. */
export const selectOmitsBottomNavigation = (state: State): boolean =>
  selectHasNavigationInMenu(state) && !selectShowsSteps(state);
