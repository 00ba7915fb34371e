/** Any link to a story can name one of its slides, as in `#figure-8?slide=4`. */

/** The number of the page after the last slide, which shows the whole story. A link calls it `all`. */
export const WHOLE_STORY = Infinity;

/** The parameter comes first, and other sites may add theirs or punctuation after it. */
const SLIDE_PARAMETER =
  /(?:\?|%3F)slide(?:=|%3D)([1-9]\d{0,3}|all)(?:(?:&(?:amp;)?|%26)event(?:=|%3D)(\d{1,9}))?(?:(&(?:amp;)?)|\W*$)/i;

export interface LinkedSlide {
  /** Counts from 1. */
  readonly slide: number;
  /** Skips ahead from `slide` to the first slide at or after this many events. */
  readonly event?: number;
}

export function splitSlideLink(link: string): { readonly storyLink: string } & Partial<LinkedSlide> {
  const match = SLIDE_PARAMETER.exec(link);
  if (match === null) return { storyLink: link };
  const [parameter, slide, event, separator] = match;
  // A story's text has no parameters, so whatever follows was added by another site.
  const hasMore = separator !== undefined && !/^(?:[^#]*#)?steps\//i.test(link);
  const rest = hasMore ? `?${link.slice(match.index + parameter.length)}` : '';
  return {
    storyLink: link.slice(0, match.index) + rest,
    slide: Number(slide) || WHOLE_STORY,
    ...(event && { event: Number(event) }),
  };
}

/** Without a slide in its link, a run that is not a story with captions opens in the Playground. */
export const askForSlides = (runLink: string): string => `${runLink}?slide=1`;

/** `firstSlideLink` opens the story's first slide, which it may have to name. */
export const writeSlideLink = (firstSlideLink: string, slide: number, event?: number): string =>
  slide === 1 && event === undefined
    ? firstSlideLink
    : `${splitSlideLink(firstSlideLink).storyLink}?slide=${slide === WHOLE_STORY ? 'all' : slide}${event === undefined ? '' : `&event=${event}`}`;
