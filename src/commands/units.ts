import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { toCollectorVariables } from '../config/collector.ts';
import type { Config } from '../config.ts';
import { defineCommand, exitCodes, UsageError } from './command.ts';
import { withConfig } from './with-config.ts';

const settingsFile = '/etc/planbase.env';
const maxCopies = 9;

export const units = defineCommand(
  'units',
  'write systemd units for the processes',
  {
    purpose:
      "Writes systemd units for this installation's processes to a folder, usually /etc/systemd/system. Each " +
      'role has a template, so planbase-relay@1 and planbase-relay@2 are two relays. Up to ' +
      `${maxCopies} copies of a role each get their own port. See docs/operate/systemd.md.`,
    operands: [['DIR', 'The folder. Existing units are replaced.']],
    options: {
      settings: {
        value: 'FILE',
        default: settingsFile,
        text: 'The settings file that the units read.',
      },
    },
    exitCodes: '0 success, 2 invalid options or settings, 3 the folder cannot be written.',
    examples: ['units /etc/systemd/system'],
  },
  ({ values, operands: [folder, ...more], env }) => {
    if (folder === undefined || more.length > 0) throw new UsageError('Specify one folder.');
    // Units need an absolute path.
    return withConfig(env, (config) => writeUnits(config, folder, resolve(values.settings)));
  },
);

async function writeUnits(config: Config, folder: string, settings: string): Promise<number> {
  const files = makeUnits(config, settings);
  if (!existsSync(settings))
    console.error(`Warning: ${settings} does not exist. Create it before you start the units.`);
  await mkdir(folder, { recursive: true });
  for (const [name, text] of files) await writeFile(join(folder, name), text);
  console.log(`${[...files.keys()].map((name) => join(folder, name)).join('\n')}

To start two processes of each role, now and after each reboot:
  systemctl daemon-reload
  systemctl enable --now planbase.target planbase-{${roles.map(({ name }) => name).join(',')}}@{1,2}
The second command waits until all of them are ready. If it takes a long time, check the logs: journalctl -u 'planbase-*'`);
  return exitCodes.success;
}

/**
 * Each role with the variable of its health port. Each role gets a block of ten ports: with `HEALTH_PORT=9000`, relays
 * use 9001 to 9009, search consumers 9011 to 9019, and so on.
 */
const roles = [
  { name: 'relay', variable: 'HEALTH_PORT' },
  { name: 'search-consumer', variable: 'HEALTH_PORT' },
  { name: 'history-consumer', variable: 'HEALTH_PORT' },
  { name: 'api', variable: 'API_HEALTH_PORT' },
] as const;

/** Returns the units by the names of their files. Throws `UsageError` if the ports overlap. */
function makeUnits({ apiPort, healthPort }: Config, settings: string): ReadonlyMap<string, string> {
  const first = Math.floor(healthPort / 10);
  const [from, to] = [first * 10 + 1, (first + roles.length - 1) * 10 + maxCopies];
  if (apiPort >= from && apiPort <= to)
    throw new UsageError(`API_PORT is one of the health ports, ${from} to ${to}. Change HEALTH_PORT.`);
  return new Map([
    ['planbase.target', target],
    ...roles.map(({ name, variable }, index): [string, string] => [
      `planbase-${name}@.service`,
      makeService(name, `${variable}=${first + index}%i`, settings),
    ]),
  ]);
}

const target = `[Unit]
Description=Planbase

[Install]
WantedBy=multi-user.target
`;

/** @param port an assignment such as `HEALTH_PORT=900%i`, which overrides the settings file */
function makeService(role: string, port: string, settings: string): string {
  const root = join(import.meta.dir, '..', '..');
  const collector = Object.entries(toCollectorVariables(role)).map(([name, value]) => `${name}=${value}`);
  return `# Written by \`planbase units\`. To change a unit: systemctl edit planbase-${role}@
[Unit]
Description=Planbase ${role} %i
PartOf=planbase.target
Wants=network-online.target
After=network-online.target redis-server.service rabbitmq-server.service elasticsearch.service
# Engines may be away for long.
StartLimitIntervalSec=0

[Service]
# The start is complete when the process is ready.
Type=notify
NotifyAccess=all
TimeoutStartSec=infinity
WorkingDirectory=${root}
EnvironmentFile=${settings}
# The collector would let garbage grow with the memory of the machine.
Environment=NODE_ENV=production ${collector.join(' ')}
ExecStart=/usr/bin/env ${port} ${process.execPath} --no-install src/main.ts ${role}
Restart=always
RestartSec=2
# A process completes its work in flight within 10 s.
TimeoutStopSec=15
${role.endsWith('-consumer') ? '# Clients wait for the API and Redis.\nCPUWeight=33\n' : ''}
# Processes keep nothing on disk. All have the same user, because API processes share a port.
User=planbase
DynamicUser=yes
CapabilityBoundingSet=
LockPersonality=yes
PrivateDevices=yes
ProtectClock=yes
ProtectControlGroups=yes
ProtectHome=yes
ProtectHostname=yes
ProtectKernelLogs=yes
ProtectKernelModules=yes
ProtectKernelTunables=yes
ProtectProc=invisible
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX AF_NETLINK
RestrictNamespaces=yes
RestrictRealtime=yes
SystemCallArchitectures=native
SystemCallFilter=@system-service
SystemCallErrorNumber=EPERM
UMask=0077

[Install]
WantedBy=planbase.target
`;
}
