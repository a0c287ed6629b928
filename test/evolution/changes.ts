/** Changes of the contract as CONTRIBUTING.md describes them. Each adds its second text after the first. */
const copayMax = [
  `        objectType: { type: string, const: membercostshare, x-index: { type: keyword } }
`,
  `        copayMax: { type: number, format: double, minimum: 0, x-index: { type: double } }
`,
] as const;

const riders = [
  `          x-index: { relation: benefit }
        custom: { $ref: '#/components/schemas/Custom' }
`,
  `        riders:
          type: array
          maxItems: 50
          items: { $ref: '#/components/schemas/Rider' }
          x-index: { relation: rider }
    Rider:
      type: object
      description: Optional coverage for an extra fee.
      additionalProperties: false
      required: [_org, objectId, objectType, monthlyFee]
      x-index: { id: objectId }
      properties:
        _org: { $ref: '#/components/schemas/Org' }
        objectId: { $ref: '#/components/schemas/ObjectId' }
        objectType: { type: string, const: rider, x-index: { type: keyword } }
        monthlyFee: { $ref: '#/components/schemas/Amount' }
    RiderInput:
      type: object
      description: A \`Rider\` as you write it.
      additionalProperties: false
      required: [monthlyFee]
      x-index-input: { of: Rider }
`,
] as const;

const planSchemas = [
  'Plan',
  'PlanTier',
  'MemberCostShare',
  'Benefit',
  'BenefitTier',
  'Premium',
  'PlanService',
  'Service',
];

function addOwnField(contract: string, schema: string): string {
  const start = contract.indexOf(`\n    ${schema}:\n`);
  if (start === -1) throw new Error(`The contract has no schema ${schema}.`);
  const rest = contract
    .slice(start)
    .replace('\n      properties:\n', '$&        ownField: { type: number }\n');
  return contract.slice(0, start) + rest;
}

/** Returns the contract with the property `copayMax`, the child type `Rider`, and `ownField` in each part of a plan. */
export function evolve(contract: string): string {
  return [copayMax, riders].reduce(
    (text, [place, added]) => {
      const parts = text.split(place);
      if (parts.length !== 2) throw new Error(`The contract has this ${parts.length - 1} times: ${place}`);
      return parts.join(place + added);
    },
    planSchemas.reduce(addOwnField, contract),
  );
}
