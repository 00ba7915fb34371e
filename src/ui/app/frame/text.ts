/** The text of the layout controls on the Playground, the page that shows the simulation. */
export const frameText = {
  logs: 'Logs',
  showLogs: 'Show the logs',
  cluster: 'Cluster',
  showCluster: 'Show the cluster',
} as const;
