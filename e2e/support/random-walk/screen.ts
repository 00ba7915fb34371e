/** What a user can see and use on the page. The functions run in the page, so they can use nothing else in this file. */

export interface Screen {
  /** The visible text of the main landmark. */
  readonly text: string;
  /** The text, tooltips and accessible names, without code and without what the user typed. */
  readonly wording: string;
  readonly isPresenting: boolean;
  readonly address: string;
  /** Whether no element has the focus, or one that the user can't see. */
  readonly hasNoFocus: boolean;
  /** Whether the focus is in the browser's own controls, as after Tab at the end of the page. */
  readonly hasLeftPage: boolean;
  /** Whether the element that last had the focus is removed, hidden or disabled. */
  readonly isLastFocusGone: boolean;
  /** The projector takes the focus from a clicked server on purpose, when the next event is selected. */
  readonly isFocusInProjectedCluster: boolean;
  readonly canGoBack: boolean;
  readonly canGoForward: boolean;
}

declare global {
  interface Window {
    lastFocused?: Element;
  }
}

export function trackFocus(): void {
  window.addEventListener('focusin', ({ target }) => (window.lastFocused = target as Element), true);
}

export function readScreen(): Screen {
  const isGone = (element: Element): boolean =>
    !element.checkVisibility({ visibilityProperty: true }) || element.matches(':disabled');
  const texts = [document.title];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT, (node) =>
    node instanceof Element && node.matches('script, style, pre, code, textarea, [contenteditable]')
      ? NodeFilter.FILTER_REJECT
      : NodeFilter.FILTER_ACCEPT,
  );
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (node instanceof Element)
      for (const name of ['aria-label', 'aria-valuetext', 'title']) texts.push(node.getAttribute(name) ?? '');
    else texts.push(node.textContent ?? '');
  }
  const focused = document.activeElement;
  return {
    text: [...document.querySelectorAll('main')]
      .map((main) => ([...main.querySelectorAll('*')].some((child) => child.checkVisibility()) ? main.innerText : ''))
      .join(''),
    wording: texts.filter(Boolean).join(' '),
    isPresenting: document.documentElement.hasAttribute('data-presenting'),
    address: location.href,
    hasNoFocus: focused === null || focused === document.body || isGone(focused),
    hasLeftPage: !document.hasFocus(),
    isLastFocusGone: window.lastFocused !== undefined && isGone(window.lastFocused),
    isFocusInProjectedCluster: document.querySelector('[data-presenting] [data-picture="cluster"] :focus') !== null,
    canGoBack: navigation.canGoBack,
    canGoForward: navigation.canGoForward,
  };
}

export interface Control {
  readonly role: string;
  readonly name: string;
  /** Its position among the controls that have the same role and name, from 0. */
  readonly position: number;
  /** Where a click reaches it. Null if it is covered, or only for the keyboard. */
  readonly point: { readonly x: number; readonly y: number } | null;
}

interface Choice {
  /** Decides which control is chosen. */
  readonly draw: number;
  readonly takesFocus: boolean;
}

/**
 * Chooses one of the visible controls, and scrolls to it. Each control gets a rank from its name and the draw, so a
 * control that is added to the page changes few of the choices. Returns null if there is no control.
 */
export function chooseControl({ draw, takesFocus }: Choice): Control | null {
  const ROLE_BY_SELECTOR = Object.entries({
    'button, summary': 'button',
    'a[href]': 'link',
    select: 'combobox',
    '[type=checkbox]': 'checkbox',
    '[type=radio]': 'radio',
    '[type=range]': 'slider',
    'input:not([type=file]), textarea': 'textbox',
  });
  const ROLES =
    /^(button|link|combobox|checkbox|radio|slider|textbox|spinbutton|switch|tab|option|gridcell|menuitem.*)$/;
  /** The app's bars are on every page, and would otherwise end most visits after a few actions. */
  const NAVIGATION_WEIGHT = 0.1;
  /** A user who has opened a menu or a card usually chooses from it. */
  const OVERLAY_WEIGHT = 8;

  function rankOf(text: string): number {
    let hash = draw;
    for (const character of text) hash = Math.imul(hash ^ character.codePointAt(0)!, 0x85eb_ca6b) ^ (hash >>> 13);
    hash = Math.imul(hash ^ (hash >>> 16), 0xc2b2_ae35);
    return ((hash >>> 0) + 1) / 2 ** 32;
  }
  const leavesApp = (element: Element): boolean =>
    element instanceof HTMLAnchorElement && element.href.split('#')[0] !== location.href.split('#')[0];

  const scope = [...document.querySelectorAll('dialog:modal')].at(-1) ?? document.body;
  const countByName = new Map<string, number>();
  const controls = [
    ...scope.querySelectorAll<HTMLElement>('button, summary, a, select, input, textarea, [role]'),
  ].flatMap((element) => {
    const role = element.role ?? ROLE_BY_SELECTOR.find(([selector]) => element.matches(selector))?.[1] ?? '';
    if (!ROLES.test(role) || element.matches(':disabled, [readonly], [inert] *') || leavesApp(element)) return [];
    if (!element.checkVisibility({ visibilityProperty: true })) return [];
    const label = element.ariaLabel ?? (element as HTMLInputElement).labels?.[0]?.textContent ?? element.textContent;
    const name = label.replaceAll(/\s+/g, ' ').trim().slice(0, 60);
    const position = countByName.get(role + name) ?? 0;
    countByName.set(role + name, position + 1);
    const isNavigation = element.closest('main, dialog') === null && element.closest('nav, header') !== null;
    const isInOverlay = element.closest('[role=menu], [role=dialog], :popover-open') !== null;
    const weight = isNavigation ? NAVIGATION_WEIGHT : isInOverlay ? OVERLAY_WEIGHT : 1;
    // Controls that differ only in numbers, such as a log's entries, are together as likely as one other control.
    const kindRank = rankOf(role + name.replaceAll(/\d+/g, '')) ** (1 / weight);
    return { element, role, name, position, kindRank, rank: rankOf(`${name} ${position}`) };
  });
  const [chosen] = controls.sort((a, b) => b.kindRank - a.kindRank || b.rank - a.rank);
  if (chosen === undefined) return null;

  const { element, role, name, position } = chosen;
  element.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
  const { left, top, width, height } = element.getBoundingClientRect();
  const point = { x: left + width / 2, y: top + height / 2 };
  const hit = document.elementFromPoint(point.x, point.y);
  const isReachable = element.contains(hit) || hit?.closest('label')?.control === element;
  // The list of a native `select` is outside the page.
  if (isReachable && !takesFocus && !element.matches('select')) return { role, name, position, point };
  element.focus();
  return { role, name, position, point: null };
}
