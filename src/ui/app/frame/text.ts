/** The text of the layout controls on the Playground, the page that shows the simulation. */
export const frameText = {
  /** The labels of the handle that resizes the panel, by the panel's current size. */
  resizeSheet: {
    collapsed: 'The panel is collapsed. Press to expand the panel halfway.',
    half: 'The panel is half open. Press to expand the panel to full size.',
    full: 'The panel is open. Press to collapse it.',
  },
  logs: 'Logs',
  showLogs: 'Show the logs',
  cluster: 'Cluster',
  showCluster: 'Show the cluster',
} as const;
