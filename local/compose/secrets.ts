import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Instance, nodes } from '../instance.ts';
import { clientSecret, rabbitmqPassword } from '../secrets.ts';

export const composeSecretFolder = (instance: Instance): string => join(instance.secretFolder, 'compose');

/**
 * Writes the files that compose/dev.yml names. Only the owner can access the folder. The files are readable by all,
 * because each container reads them as another user.
 */
export function writeComposeSecrets(instance: Instance): void {
  const password = rabbitmqPassword(instance);
  const files = {
    // Connections to a published port come from Docker's network, not from loopback.
    'redis.conf': 'protected-mode no',
    redis_url: 'redis://redis:6379',
    'rabbitmq.conf': `default_user = planbase\ndefault_pass = ${password}`,
    rabbitmq_url: `amqp://planbase:${password}@broker:5672`,
    elasticsearch_urls: nodes.map((node) => `http://${node}:9200`).join(),
    issuer_client_secret: clientSecret(instance),
    unused_password: 'never-checked',
  };
  const folder = composeSecretFolder(instance);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(folder, name), `${text}\n`);
    chmodSync(join(folder, name), 0o644);
  }
}
