/** The text of the controls that belong to the Playground's frame. */
export const frameText = {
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
