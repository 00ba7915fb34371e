import type { PictureViewProps } from '../types.ts';

export function TallyPicture({ width, height }: PictureViewProps) {
  return <rect width={width} height={height} fill="none" />;
}
