/** Arrow key navigation among cards that are laid out in rows. */
interface Position {
  readonly x: number;
  readonly y: number;
}

/**
 * Returns the index of the card that a key moves to, or null if the focus stays. Left and Right follow reading order,
 * and Up and Down choose the nearest card in the adjacent row.
 */
export function nextCardIndex(key: string, current: number, positions: readonly Position[]): number | null {
  const from = positions[current]!;
  switch (key) {
    case 'ArrowRight':
      return current + 1 < positions.length ? current + 1 : null;
    case 'ArrowLeft':
      return current > 0 ? current - 1 : null;
    case 'ArrowDown':
      return nearestInRow(Math.min(...positions.filter(({ y }) => y > from.y + 1).map(({ y }) => y)));
    case 'ArrowUp':
      return nearestInRow(Math.max(...positions.filter(({ y }) => y < from.y - 1).map(({ y }) => y)));
    case 'Home':
      return 0;
    case 'End':
      return positions.length - 1;
    default:
      return null;
  }

  function nearestInRow(y: number): number | null {
    let best: number | null = null;
    positions.forEach((position, i) => {
      const isNearer = best === null || Math.abs(position.x - from.x) < Math.abs(positions[best]!.x - from.x);
      if (Math.abs(position.y - y) <= 1 && isNearer) best = i;
    });
    return best;
  }
}
