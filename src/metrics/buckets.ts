/** Histogram buckets in seconds for short operations, such as one call to Redis: 100 µs to 10 s. */
export const shortSeconds = [
  0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10,
];

/**
 * Histogram buckets in seconds for work that passes through several servers and may have to wait for one: 10 ms to 1 h.
 */
export const longSeconds = [0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 900, 3_600];

/** Histogram buckets for the number of items in a batch. */
export const sizes = [1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000];
