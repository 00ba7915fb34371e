import { proseToPlainText } from '../../../formats/prose.ts';
import { SubscriptText } from '../text/SubscriptText.tsx';

/** Lesson text on a slide. It has subscripts, but none of the chips and bullets that would compete with the picture. */
export function SlideText({ text }: { readonly text: string }) {
  return <SubscriptText text={proseToPlainText(text)} />;
}
