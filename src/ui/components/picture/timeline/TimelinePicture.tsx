import type { PictureViewProps } from '../types.ts';

export function TimelinePicture({ width, height }: PictureViewProps) {
  return <rect width={width} height={height} fill="none" />;
}
