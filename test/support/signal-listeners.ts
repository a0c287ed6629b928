const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Removes the signal listeners that are added until the result is disposed of. A command catches these signals for the
 * rest of its process, which could then not be interrupted.
 */
export function restoreSignalsLater(): Disposable {
  const listeners = new Set(signals.flatMap((signal) => process.listeners(signal)));
  return {
    [Symbol.dispose]() {
      for (const signal of signals)
        for (const listener of process.listeners(signal))
          if (!listeners.has(listener)) process.off(signal, listener);
    },
  };
}
