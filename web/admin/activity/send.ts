import type { Send } from '../../../src/client/change-sets/history.ts';
import { planbase } from '../../client.ts';

/** @param signal ends all requests */
export const openSend = (signal: AbortSignal): Send => planbase.with({ signal }).send;
