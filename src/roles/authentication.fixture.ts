import { normalizeBearer } from '../auth/authenticate.ts';
import type { Authenticate } from '../auth/principal.ts';
import { type Environment, readConfig } from '../config.ts';
import { createLogger } from '../lib/log.ts';
import { openAuthentication } from './authentication.ts';

const engines = { REDIS_URL: 'redis://a', RABBITMQ_URL: 'amqp://a', ELASTICSEARCH_URLS: 'http://a' };

/** Returns the authentication of an API with these settings. */
export function authenticationOf(settings: Environment): Authenticate {
  const config = readConfig({ ...engines, ...settings });
  const extractToken = async (header: string) => normalizeBearer(header)?.slice('Bearer '.length);
  return openAuthentication(config, createLogger('test', 'silent'), extractToken).authenticate;
}
