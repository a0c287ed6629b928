/** Whether quotes are installed, for the messages and links that depend on it. They may still be turned off. */
export const hasQuotes: boolean = false;
