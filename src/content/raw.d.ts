/** Vite imports a file as a string if its path ends in `?raw`. */
declare module '*.json?raw' {
  const text: string;
  export { text as default };
}
declare module '*.raft?raw' {
  const text: string;
  export { text as default };
}
declare module '*.log?raw' {
  const text: string;
  export { text as default };
}
