// Generated from the contract by workshop/write-search-input.ts.
import type { Check } from '../../../routes/generated/validators.js';

export declare const checkSearchInput: Check;
