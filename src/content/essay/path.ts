export const ESSAY_PATH = 'invent-raft.html';
