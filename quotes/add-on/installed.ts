export const hasQuotes: boolean = true;
