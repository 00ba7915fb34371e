export const menuText = {
  theme: 'Theme',
  themes: { system: 'System', light: 'Light', dark: 'Dark' },
  narration: 'Screen reader narration',
  narrationLevels: { all: 'Every event', key: 'Key events', off: 'Off' },
  sidePanel: 'Show the side panel',
  reducedMotion: 'Reduce motion: show one event at a time, without animation',
  singleKeys: 'Enable single-key shortcuts (letters and digits)',
  present: 'Present this run',
  shortcuts: 'Keyboard shortcuts',
} as const;
