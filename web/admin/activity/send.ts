import type { Send } from '../../../files/change-sets/history.ts';
import { openClient } from '../../client.ts';

/**
 * @param signal ends all requests
 * @param org the organization of the change that they are about. Default: the page's
 */
export const openSend = (signal: AbortSignal, org?: string): Send => openClient(org).with({ signal }).send;
