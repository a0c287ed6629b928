/** The page is built for these and later versions, and `browsers.test.ts` checks it against them. Older iPhones end at iOS 16. */
export const oldestBrowsers = { safari: 16.4, ios: 16.4, chrome: 120, edge: 120, firefox: 121 };

/** Exactly those versions were the first to know both parts. Unlike a browser's name, this cannot be disguised. */
export const newestSelector = ':has(a):dir(ltr)';
