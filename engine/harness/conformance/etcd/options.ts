/** What `--live` and `--record` share. */

/** Takes `--name VALUE` out of the words. */
export function takeOption(words: string[], name: string): string | undefined {
  const at = words.indexOf(`--${name}`);
  return at < 0 ? undefined : (words.splice(at, 2)[1] ?? "");
}

/** A program mostly waits for its server, so two go at once. */
export async function twoAtOnce<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  const left = items.values();
  const worker = async (): Promise<void> => {
    // oxlint-disable-next-line no-await-in-loop -- so many at once, and no more
    for (const item of left) await work(item);
  };
  await Promise.all([worker(), worker()]);
}
