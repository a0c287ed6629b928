import type { Commands } from './command.ts';

/** Commands that work directly on the engines (Redis, RabbitMQ, Elasticsearch), and exit when they are done. */
export const maintenanceCommands: Commands = {
  audit: async () => (await import('./audit.ts')).audit,
  backup: async () => (await import('./backup.ts')).backup,
  restore: async () => (await import('./backup.ts')).restore,
  recover: async () => (await import('./recover.ts')).recover,
  erase: async () => (await import('./erase.ts')).erase,
  'dead-letters': async () => (await import('./dead-letters.ts')).deadLetters,
  doctor: async () => (await import('./doctor.ts')).doctor,
  rebuild: async () => (await import('./rebuild.ts')).rebuild,
};

/** Everything that runs and maintains the service. */
export const serviceCommands: Commands = {
  api: async () => (await import('./roles.ts')).api,
  relay: async () => (await import('./roles.ts')).relay,
  'search-consumer': async () => (await import('./roles.ts')).searchConsumer,
  'history-consumer': async () => (await import('./roles.ts')).historyConsumer,
  units: async () => (await import('./units.ts')).units,
  ...maintenanceCommands,
};
