import { disabledRulesSummary } from '../../../narration/rules/disabled-rules.ts';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import { Picture } from '../../components/picture/Picture.tsx';
import { pictureSizeFor, SLIDE_SIZE } from '../../components/slide/layout.ts';
import { SlideHeader } from '../../components/slide/SlideHeader.tsx';
import { SlideSurface } from '../../components/slide/SlideSurface.tsx';
import { slideText } from '../../components/slide/text.ts';
import { violatedPropertyIn } from '../../components/slide/violation.ts';
import { rangeExportText } from './text.ts';

const FOOTER_HEIGHT = 0;

/** One frame of a GIF: a slide with the picture that `scene` describes. An empty headline is replaced by the title. */
export function AnimationSlide(props: { readonly title: string; readonly headline: string; readonly scene: Scene }) {
  const { title, headline, scene } = props;
  const violatedProperty = violatedPropertyIn(scene);
  const isViolation = violatedProperty !== '';
  const time = rangeExportText.gif.time(scene.now);
  return (
    <SlideSurface size={SLIDE_SIZE}>
      <SlideHeader
        size={SLIDE_SIZE}
        headline={headline || title}
        warning={isViolation ? slideText.violated(violatedProperty) : disabledRulesSummary(scene.disabledRules)}
        detailsLongestFirst={headline === '' ? [time] : [`${title} · ${time}`, time]}
        isViolation={isViolation}
      />
      <Picture
        scene={scene}
        hidesAnswerSpoilers={false}
        {...pictureSizeFor(SLIDE_SIZE, FOOTER_HEIGHT, scene.focus.views.length)}
      />
    </SlideSurface>
  );
}
