export const plansText = {
  newTitle: (number: number) => `Lecture ${number}`,
  deleted: (title: string) => `Deleted “${title}”.`,
  imported: (fileName: string) => `Imported ${fileName}.`,
  cannotImport: (fileName: string, problem: string) => `${fileName} could not be imported. ${problem}`,
  unreadableFile: 'The file could not be read.',
} as const;
