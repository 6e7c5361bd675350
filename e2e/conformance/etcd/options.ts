/** Helpers that `--live` and `--record` share. */

/** Removes `--name VALUE` from the arguments and returns the value. */
export function takeOption(words: string[], name: string): string | undefined {
  const at = words.indexOf(`--${name}`);
  return at < 0 ? undefined : (words.splice(at, 2)[1] ?? "");
}

/** Programs mostly wait for their server, so two run concurrently. */
export async function runTwoAtATime<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  const left = items.values();
  const worker = async (): Promise<void> => {
    for (const item of left) await work(item);
  };
  await Promise.all([worker(), worker()]);
}
