import { Component, type ReactNode, useRef } from 'react';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import { countPictureParts, Picture } from '../../components/picture/Picture.tsx';
import { warningOf } from '../../components/slide/violation.ts';
import { fitPicture } from '../../geometry/picture/picture-size.ts';
import { useWidth } from '../../hooks/use-size.ts';
import styles from './PhoneSlide.module.css';
import { joinText } from './text.ts';

interface Props {
  readonly scene: Scene | 'too-large';
  readonly hidesAnswerSpoilers: boolean;
}

const WIDTH_BEFORE_MEASURING = 360;

const noPictureNote = <p className={styles.note}>{joinText.noPicture}</p>;

/** Draws a slide's picture from its data, `scene`, at the smallest size that keeps its text readable on a phone. */
export function PhonePicture({ scene, hidesAnswerSpoilers }: Props) {
  const element = useRef<HTMLDivElement>(null);
  const boxWidth = useWidth(element, WIDTH_BEFORE_MEASURING);
  return (
    <div ref={element} className={styles.picture}>
      {scene === 'too-large' ? (
        noPictureNote
      ) : (
        <PictureBoundary scene={scene}>
          <Drawing {...{ scene, hidesAnswerSpoilers, boxWidth }} />
        </PictureBoundary>
      )}
    </div>
  );
}

function Drawing(props: { readonly scene: Scene; readonly hidesAnswerSpoilers: boolean; readonly boxWidth: number }) {
  const { scene, hidesAnswerSpoilers, boxWidth } = props;
  // A picture has a part for each view, and a comparison of two runs repeats them. A phone stacks the parts, and the page
  // can scroll, so a height of 0 asks for the smallest readable picture instead of fitting it to the screen.
  const partCount = countPictureParts(scene) * (scene.comparison ? countPictureParts(scene.comparison.scene) : 1);
  const { width, height } = fitPicture({ width: boxWidth, height: 0 }, partCount);
  const warning = warningOf(scene, hidesAnswerSpoilers);
  return (
    <>
      {warning !== '' && <p className={styles.warning}>{warning}</p>}
      <div style={{ aspectRatio: width / height }}>
        <Picture {...{ scene, width, height, hidesAnswerSpoilers }} />
      </div>
    </>
  );
}

interface BoundaryProps {
  readonly scene: Scene;
  readonly children: ReactNode;
}

/** A scene comes from the network, so drawing it can fail. The rest of the slide must stay usable. */
class PictureBoundary extends Component<BoundaryProps, { readonly scene: Scene; readonly hasFailed: boolean }> {
  override state = { scene: this.props.scene, hasFailed: false };

  static getDerivedStateFromProps({ scene }: BoundaryProps, state: { readonly scene: Scene }) {
    return scene === state.scene ? null : { scene, hasFailed: false };
  }

  static getDerivedStateFromError() {
    return { hasFailed: true };
  }

  override render() {
    return this.state.hasFailed ? noPictureNote : this.props.children;
  }
}
