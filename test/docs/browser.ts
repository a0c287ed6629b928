import { join } from 'node:path';
import { startChromium } from '../support/chromium.ts';
import { instance } from '../support/planbase.ts';

/** Starts a browser whose profile is deleted with the instance, even if this process is killed. */
export const startBrowser = () => startChromium(join(instance.folder, 'browser'));
