export * from '../../quotes/published/open-markets.ts';
