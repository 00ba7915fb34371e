/** Arrow key navigation among cards that are laid out in rows. */
interface Position {
  readonly x: number;
  readonly y: number;
}

/**
 * Returns the index of the card that a key moves to, or null if the focus stays. Left and Right follow reading order,
 * and Up and Down choose the nearest card in the adjacent row.
 */
export function nextCardIndex(key: string, currentIndex: number, positions: readonly Position[]): number | null {
  const origin = positions[currentIndex]!;
  switch (key) {
    case 'ArrowRight':
      return currentIndex + 1 < positions.length ? currentIndex + 1 : null;
    case 'ArrowLeft':
      return currentIndex > 0 ? currentIndex - 1 : null;
    case 'ArrowDown':
      return nearestInRow(Math.min(...positions.filter(({ y }) => y > origin.y + 1).map(({ y }) => y)));
    case 'ArrowUp':
      return nearestInRow(Math.max(...positions.filter(({ y }) => y < origin.y - 1).map(({ y }) => y)));
    case 'Home':
      return 0;
    case 'End':
      return positions.length - 1;
    default:
      return null;
  }

  function nearestInRow(y: number): number | null {
    let nearestIndex: number | null = null;
    positions.forEach((position, i) => {
      const isNearer =
        nearestIndex === null || Math.abs(position.x - origin.x) < Math.abs(positions[nearestIndex]!.x - origin.x);
      if (Math.abs(position.y - y) <= 1 && isNearer) nearestIndex = i;
    });
    return nearestIndex;
  }
}
