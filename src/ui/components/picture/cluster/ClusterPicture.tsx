import type { PictureViewProps } from '../types.ts';

export function ClusterPicture({ width, height }: PictureViewProps) {
  return <rect width={width} height={height} fill="none" />;
}
