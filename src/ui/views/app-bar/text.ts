export const appBarText = {
  productName: 'Raftarium',
  navigation: 'Main',
  search: 'Search',
  searchTooltip: 'Search (press /)',
  share: 'Share',
  shareTooltip: 'Share (press S)',
  present: 'Present',
  menu: 'Menu',
} as const;
