/**
 * Faster versions of the happy-dom functions in which a query by role spends most of its time. They give the same
 * answers, and leave every unusual case to happy-dom.
 */

/** Returns a function that restores the original functions. */
export function installFastQueries(): () => void {
  const { getComputedStyle } = window;
  const { matches } = Element.prototype;
  window.getComputedStyle = (element) => withFastVisibility(element, getComputedStyle(element));
  // Testing Library finds an element's role by trying a selector for each of about 100 kinds of elements.
  Element.prototype.matches = function (this: Element, selector: string) {
    const requiredTag = requiredTagOf(selector);
    return (requiredTag === null || requiredTag === this.localName.toLowerCase()) && matches.call(this, selector);
  } as typeof matches;
  const restoreFunctions = [Element.prototype, Object.getPrototypeOf(document) as Document].map(
    installFastSelectorLists,
  );
  return () => {
    for (const restore of restoreFunctions) restore();
    window.getComputedStyle = getComputedStyle;
    Element.prototype.matches = matches;
  };
}

/** Captures the tag or attribute that a selector requires, as in `a[href]`, `*[role~="tab"]` or `details > summary`. */
const SIMPLE_SELECTOR = /^(?:\w+ > )?(?:([a-z][a-z\d]*)|\*?\[([a-z-]+)[^\]]*\])(?:\[[^\]]*\]|:not\(\[[^\]]*\]\))*$/;

/** happy-dom searches the whole tree once for each selector of a list. This filters one cached search instead. */
function installFastSelectorLists(prototype: ParentNode): () => void {
  const { querySelectorAll } = prototype;
  prototype.querySelectorAll = function (this: ParentNode, selectorList: string) {
    const selectors = selectorList.split(',').map((selector) => SIMPLE_SELECTOR.exec(selector.trim()));
    if (selectors.length === 1 || selectors.includes(null)) return querySelectorAll.call(this, selectorList);
    const tags = new Set(selectors.map((captures) => captures?.[1]));
    const attributes = [...new Set(selectors.flatMap((captures) => captures?.[2] ?? []))];
    const isCandidate = (element: Element) =>
      tags.has(element.localName) || attributes.some((attribute) => element.hasAttribute(attribute));
    return [...querySelectorAll.call(this, '*')].filter(
      (element) => isCandidate(element) && element.matches(selectorList),
    );
  } as typeof querySelectorAll;
  return () => void Object.assign(prototype, { querySelectorAll });
}

/** Captures the tag of a selector for one element, such as `input[type="text"]:not([list])`. */
const TAG_SELECTOR = /^([a-z][a-z\d]*)(?:[[:][^\s,>+~]*)?$/;
const tagsBySelector = new Map<string, string | null>();

function requiredTagOf(selector: string): string | null {
  if (!tagsBySelector.has(selector)) tagsBySelector.set(selector, TAG_SELECTOR.exec(selector)?.[1] ?? null);
  return tagsBySelector.get(selector) ?? null;
}

/** To read any one property, happy-dom computes the whole style of the element and of all its ancestors. */
function withFastVisibility(element: Element, style: CSSStyleDeclaration): CSSStyleDeclaration {
  const getPropertyValue = (property: string): string => {
    if (property === 'display' && element.isConnected && !setsInline(element, property))
      return defaultDisplay(element, style);
    if (property === 'visibility' && !inheritsInline(element, property)) return '';
    if (property === 'opacity' && !setsInline(element, property)) return '';
    return style.getPropertyValue(property);
  };
  // A proxy of `style` itself would read each property's descriptor, which also computes the whole style.
  return new Proxy({} as CSSStyleDeclaration, {
    get(_, key): unknown {
      if (key === 'getPropertyValue') return getPropertyValue;
      if (key === 'display' || key === 'visibility' || key === 'opacity') return getPropertyValue(key);
      return Reflect.get(style, key);
    },
  });
}

const setsInline = (element: Element, property: string): boolean =>
  element.getAttribute('style')?.includes(property) ?? false;

const inheritsInline = (element: Element | null, property: string): boolean =>
  element !== null && (setsInline(element, property) || inheritsInline(element.parentElement, property));

const displaysByTag = new Map<string, string>();

/** Caches `display` by tag. The style sheets in tests change it only for dialogs and popovers. */
function defaultDisplay(element: Element, style: CSSStyleDeclaration): string {
  const { tagName } = element;
  if (tagName === 'DIALOG' || element.hasAttribute('popover')) return style.display;
  const display = displaysByTag.get(tagName) ?? style.display;
  displaysByTag.set(tagName, display);
  return display;
}
