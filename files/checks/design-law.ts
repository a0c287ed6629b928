/**
 * The yearly figures that limit a plan's design, as of December 27, 2026. Add each new year when it is published; a year
 * that is missing skips the checks that need them. They are apart from `quotes/rules/subsidy/law.ts`,
 * which every shopper downloads.
 */

/** In dollars for one person. A family's amounts are twice these (45 CFR 156.130(a)(2), 26 USC 223(c)(2)(A)). */
export interface DesignLaw {
  /** The highest out-of-pocket maximum: of any plan, of Silver 73, and of Silver 87 and 94 (45 CFR 156.130, 156.420(a)). */
  readonly maximums: {
    readonly source: string;
    readonly standard: number;
    readonly silver73: number;
    readonly silver87And94: number;
    /** Where individual bronze plans may exceed `standard`, by 30% (Payment Notice for 2027, 91 FR 29526). */
    readonly bronze?: number;
  };
  /** The lowest deductible and the highest out-of-pocket maximum of an HSA-eligible plan. */
  readonly hsa: { readonly source: string; readonly deductible: number; readonly maximum: number };
  readonly valueMargins: ValueMargins;
}

/** By how many points an actuarial value may fall short of its level (45 CFR 156.140(c), 156.200(b)(3), 156.400). */
interface ValueMargins {
  readonly standard: number;
  /** Individual silver plans on the exchange. */
  readonly exchangeSilver: number;
  /** Silver 73, 87 and 94. */
  readonly reduced: number;
}

/** Notice of Benefit and Payment Parameters for 2023, 87 FR 27208. */
const narrow: ValueMargins = { standard: 2, exchangeSilver: 0, reduced: 0 };
/** Marketplace Integrity and Affordability rule, 90 FR 27074. A court has stayed it; the wider range raises no false alarm. */
const wide: ValueMargins = { standard: 4, exchangeSilver: 4, reduced: 1 };

const guidance = (year: number) => `CMS, Premium Adjustment Percentage guidance for the ${year} benefit year`;

export const designLaw: Readonly<Record<number, DesignLaw>> = {
  2023: {
    maximums: { source: guidance(2023), standard: 9100, silver73: 7250, silver87And94: 3000 },
    hsa: { source: 'Rev. Proc. 2022-24', deductible: 1500, maximum: 7500 },
    valueMargins: narrow,
  },
  2024: {
    maximums: { source: guidance(2024), standard: 9450, silver73: 7550, silver87And94: 3150 },
    hsa: { source: 'Rev. Proc. 2023-23', deductible: 1600, maximum: 8050 },
    valueMargins: narrow,
  },
  2025: {
    maximums: { source: guidance(2025), standard: 9200, silver73: 7350, silver87And94: 3050 },
    hsa: { source: 'Rev. Proc. 2024-25', deductible: 1650, maximum: 8300 },
    valueMargins: narrow,
  },
  2026: {
    maximums: { source: '90 FR 27074', standard: 10600, silver73: 8450, silver87And94: 3500 },
    hsa: { source: 'Rev. Proc. 2025-19', deductible: 1700, maximum: 8500 },
    valueMargins: wide,
  },
  2027: {
    maximums: { source: guidance(2027), standard: 12000, silver73: 9600, silver87And94: 4000, bronze: 15600 },
    hsa: { source: 'Rev. Proc. 2026-24', deductible: 1750, maximum: 8700 },
    valueMargins: wide,
  },
};

export const findDesignLaw = (planYear: number | undefined): DesignLaw | undefined =>
  planYear === undefined ? undefined : designLaw[planYear];
