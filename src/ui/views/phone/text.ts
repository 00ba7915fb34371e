/** Every word of the phone's own parts. */
export const phoneText = {
  views: 'Views',
  tabs: { stage: 'Stage', logs: 'Logs', events: 'Events', more: 'More' },
  sheet: 'Selection',
  nothingYet: 'Nothing has happened yet',
  read: 'Read',
  write: 'Client write',
  members: 'Members',
  showMe: 'Show me what went wrong',
  why: 'Why?',
} as const;
