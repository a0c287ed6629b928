import { type Endpoints, endpointVariables } from '../../local/endpoints.ts';
import { nodes } from '../../local/instance.ts';
import { roleNames } from '../../local/parts.ts';
import type { Ports } from '../../local/ports.ts';
import type { RoleVariables } from '../../local/role-variables.ts';
import { SentDocuments } from '../../test/support/sent-documents.ts';
import type { Fault } from './faults.ts';
import { type Disturbance, TcpProxy } from './tcp-proxy.ts';

/** The proxies between the processes of an instance and its engines, and from the clients to the API processes. */
export interface Network {
  /** The environment in which each role uses its proxies. */
  readonly roleVariables: RoleVariables;
  /** The URLs at which clients reach the API processes. */
  readonly apiUrls: readonly string[];
  /** The documents that the search consumers have sent to Elasticsearch. */
  readonly documents: SentDocuments;
  /** Disturbs the connections that a fault affects. Returns a function that reverts this. */
  disturb(fault: Fault, disturbance: Disturbance): () => void;
  close(): void;
}

/** Opens a proxy from every role to every engine, and from the clients to each API process. */
export async function openNetwork(endpoints: Endpoints, ports: Ports): Promise<Network> {
  const lines: { readonly from: string; readonly to: string; readonly proxy: TcpProxy }[] = [];
  const documents = new SentDocuments();
  /** Opens a proxy, and returns the URL with its port. */
  const openLine = async (from: string, to: string, url: string): Promise<string> => {
    const through = new URL(url);
    const proxy = await TcpProxy.to(Number(through.port));
    if (from.startsWith('search-consumer') && nodes.some((node) => node === to))
      proxy.onRequestLine((line) => documents.readLine(line));
    lines.push({ from, to, proxy });
    through.port = String(proxy.port);
    return through.href;
  };
  const { redisUrl, rabbitmqUrl, elasticsearchUrls } = endpoints;
  const roleVariables: Record<string, Record<string, string>> = {};
  for (const role of roleNames) {
    roleVariables[role] = endpointVariables({
      ...endpoints,
      redisUrl: await openLine(role, 'redis', redisUrl),
      rabbitmqUrl: await openLine(role, 'rabbitmq', rabbitmqUrl),
      elasticsearchUrls: await Promise.all(
        elasticsearchUrls.map((url, i) => openLine(role, nodes[i] ?? '', url)),
      ),
    });
  }
  const apiUrls = [
    await openLine('clients', 'api', `http://127.0.0.1:${ports.api}`),
    await openLine('clients', 'api-2', `http://127.0.0.1:${ports.api2}`),
  ];
  return {
    roleVariables,
    apiUrls,
    documents,
    disturb({ parts, from, slowMs }, disturbance) {
      const affected = lines.filter((line) =>
        from === undefined
          ? parts.includes(line.from) || parts.includes(line.to)
          : line.from === from && parts.includes(line.to),
      );
      const reverts = affected.map(({ proxy }) => proxy.disturb(disturbance, slowMs));
      return () => {
        for (const revert of reverts) revert();
      };
    },
    close() {
      for (const { proxy } of lines) proxy.close();
    },
  };
}
