/** The largest cluster that a form offers, or that a log puzzle's link or file has. A run's link can have a larger one. */
export const MAX_FORM_SERVERS = 9;

export const FORM_CLUSTER_SIZES: readonly string[] = Array.from({ length: MAX_FORM_SERVERS }, (_, i) => String(i + 1));
