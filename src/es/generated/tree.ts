// Generated from the contract by openapi-elysia. Change the contract instead.
import type { TreeNode } from '../../plan/tree.ts';

/** The root relation. Each node has the names of its id, its indexed fields and its children. */
export const tree: TreeNode = {
  relation: 'plan',
  id: 'objectId',
  fields: [
    '_org',
    'objectId',
    'objectType',
    'planType',
    'creationDate',
    'planName',
    'issuer',
    'planYear',
    'validFrom',
    'validTo',
    'state',
    'market',
    'metalLevel',
    'birthCost',
    'diabetesCost',
    'fractureCost',
  ],
  children: [
    {
      property: 'planCostShares',
      list: false,
      node: {
        relation: 'planCostShare',
        id: 'objectId',
        fields: [
          'deductible',
          'copay',
          '_org',
          'objectId',
          'objectType',
          'familyDeductible',
          'drugDeductible',
          'familyDrugDeductible',
          'outOfPocketLimit',
          'familyOutOfPocketLimit',
        ],
        children: [],
      },
    },
    {
      property: 'linkedPlanServices',
      list: true,
      node: {
        relation: 'linkedPlanService',
        id: 'objectId',
        fields: ['_org', 'objectId', 'objectType'],
        children: [
          {
            property: 'linkedService',
            list: false,
            node: {
              relation: 'linkedService',
              id: 'objectId',
              fields: ['_org', 'objectId', 'objectType', 'name'],
              children: [],
            },
          },
          {
            property: 'planserviceCostShares',
            list: false,
            node: {
              relation: 'planserviceCostShare',
              id: 'objectId',
              fields: [
                'deductible',
                'copay',
                '_org',
                'objectId',
                'objectType',
                'familyDeductible',
                'drugDeductible',
                'familyDrugDeductible',
                'outOfPocketLimit',
                'familyOutOfPocketLimit',
              ],
              children: [],
            },
          },
        ],
      },
    },
    {
      property: 'benefits',
      list: true,
      node: {
        relation: 'benefit',
        id: 'objectId',
        fields: [
          '_org',
          'objectId',
          'objectType',
          'code',
          'name',
          'covered',
          'copay',
          'coinsurance',
          'deductibleApplies',
        ],
        children: [],
      },
    },
  ],
};
