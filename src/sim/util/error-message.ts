/** The message of a caught value, which may be something other than an `Error`. */
export const messageOfError = (error: unknown): string => (error instanceof Error ? error.message : String(error));
