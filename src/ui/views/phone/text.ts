/** The text of the phone layout. */
export const phoneText = {
  views: 'Views',
  tabs: { stage: 'Cluster', logs: 'Logs', events: 'Events', more: 'More' },
  sheet: 'Selection',
  nothingYet: 'Nothing has happened yet',
  read: 'Read',
  write: 'Write',
  members: 'Membership',
  showMe: 'Show me what went wrong',
  why: 'Why?',
} as const;
