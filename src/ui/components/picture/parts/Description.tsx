interface DescriptionProps {
  readonly text: string;
  readonly width: number;
  readonly height: number;
}

/** Tells screen readers what a view draws. It is not the view's parent, because an image can't contain buttons. */
export function Description({ text, width, height }: DescriptionProps) {
  return <rect role="img" aria-label={text} width={width} height={height} fill="none" />;
}
