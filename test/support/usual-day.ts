/** In open enrollment for the test markets' year, while coverage can still start on January 1. */
export const usualDay = '2026-12-01';

/** Returns the variables that make a process take this day for today, without its warning about that. */
export const toDayVariables = (day = usualDay) => ({ PLANBASE_TEST_DAY: day, PLANBASE_TEST_QUIET_DAY: day });
