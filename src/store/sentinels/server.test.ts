import { expect, test } from 'bun:test';
import { describeTooOld, listReplicas } from './server.ts';

test.each([
  ['redis_version:7.0.15', 'Redis 7.0.15'],
  ['redis_version:7.2.11', 'Redis 7.2.11'],
  ['redis_version:7.4.0', undefined],
  ['redis_version:10.0.0', undefined],
  ['redis_version:7.2.4\r\nvalkey_version:7.2.8', 'Valkey 7.2.8'],
  ['redis_version:7.2.4\r\nvalkey_version:8.0.0', undefined],
])('names a version that is too old for Sentinels: %j', (info, named) => {
  expect(describeTooOld(info)).toEqual(named && expect.stringContaining(`this is ${named}.`));
});

test('a replica follows only once it has loaded its copy, and while it keeps acknowledging', () => {
  const info = [
    'slave0:ip=a,port=1,state=online,offset=9,lag=1',
    'slave1:ip=b,port=1,state=online,offset=0,lag=0',
    'slave2:ip=::1,port=1,state=online,offset=9,lag=20',
    'slave3:ip=d,port=1,state=wait_bgsave,offset=0,lag=0,type=rdb-channel',
    'slave4:ip=tool,port=0,state=wait_bgsave,offset=0,lag=0',
  ].join('\r\n');
  expect(listReplicas(info)).toEqual([
    { address: 'a:1', isFollowing: true, isWaiting: false },
    { address: 'b:1', isFollowing: false, isWaiting: false },
    { address: '::1:1', isFollowing: false, isWaiting: false },
    { address: 'd:1', isFollowing: false, isWaiting: true },
  ]);
});
