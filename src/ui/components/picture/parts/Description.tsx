interface DescriptionProps {
  readonly text: string;
  readonly width: number;
  readonly height: number;
}

/**
 * An invisible rectangle that describes a drawing to screen readers. It doesn't wrap the drawing, because an element
 * with the role "img" can't contain buttons.
 */
export function Description({ text, width, height }: DescriptionProps) {
  return <rect role="img" aria-label={text} width={width} height={height} fill="none" />;
}
