/** The figure that a story asks for, in a line such as `figure: film`. */

export const FIGURE_KINDS = ['sequence', 'panels', 'pair', 'film'] as const;
export type FigureKind = (typeof FIGURE_KINDS)[number];

export const PANEL_LAYOUTS = ['row', 'grid', 'column'] as const;
export type PanelLayout = (typeof PANEL_LAYOUTS)[number];

/** Text, JSON, links and stored runs all have this spelling. */
export type FigureSetting = FigureKind | `panels ${PanelLayout}`;

export const FIGURE_SETTINGS: readonly FigureSetting[] = [
  ...FIGURE_KINDS,
  ...PANEL_LAYOUTS.map((layout) => `panels ${layout}` as const),
];

export const isFigureSetting = (value: unknown): value is FigureSetting =>
  FIGURE_SETTINGS.some((setting) => setting === value);

export const figureKindOf = (setting: FigureSetting | undefined): FigureKind | undefined =>
  FIGURE_KINDS.find((kind) => setting?.startsWith(kind));

export const panelLayoutOf = (setting: FigureSetting | undefined): PanelLayout | undefined =>
  PANEL_LAYOUTS.find((layout) => setting === `panels ${layout}`);

/** What a slide or a page shows of the story itself. A film is made of the panels, and a pair leaves the choice open. */
export function staticKindOf(setting: FigureSetting | undefined): 'sequence' | 'panels' | undefined {
  if (setting === undefined || setting === 'pair') return undefined;
  return setting === 'sequence' ? 'sequence' : 'panels';
}
