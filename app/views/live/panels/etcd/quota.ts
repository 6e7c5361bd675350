/** An empty database has 20 kB; etcd advises no more than 8 GiB. */
export const QUOTA_KB = { min: 32, max: 8_600_000 } as const;

/** The default unit is kilobytes, and empty input means etcd's default. Returns null for invalid input. */
export function quotaOf(typed: string): { readonly quotaBytes?: number } | null {
  const text = typed
    .normalize("NFKC")
    .replaceAll(/\s|,(?=\d{3})/gu, "")
    .toLowerCase();
  if (text === "") return {};
  const [, amount, unit = "k"] = /^(\d+(?:\.\d+)?)(b|[kmg]i?b?)?$/u.exec(text) ?? [];
  const quotaBytes = Math.round(
    Number(amount) * (unit.includes("i") ? 1_024 : 1_000) ** "bkmg".indexOf(unit.charAt(0)),
  );
  return quotaBytes >= QUOTA_KB.min * 1_000 && quotaBytes <= QUOTA_KB.max * 1_000 ? { quotaBytes } : null;
}

export function quotaText(quotaBytes: number | undefined): string {
  return quotaBytes === undefined ? "" : String(quotaBytes / 1_000);
}
