/** Plans and their parts, with only what a writer must send. */
export const brief = (objectId, more = {}) => ({
  objectId,
  planType: 'HMO',
  planCostShares: { deductible: 900, copay: 20 },
  ...more,
});

export const benefit = (code, more = {}) => ({
  code,
  name: `Care ${code}`,
  covered: true,
  copay: 30,
  ...more,
});

export const service = (name, more = {}) => ({
  linkedService: { name },
  planserviceCostShares: { deductible: 0, copay: 5 },
  ...more,
});

export const toIds = (items) => items.map(({ objectId }) => objectId);
