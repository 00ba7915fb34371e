/** Rates, such as the loss rate and the drift bound, are whole numbers of thousandths. */
export const PER_MILLE = 1000;
export const PER_MILLE_PER_PERCENT = 10;
