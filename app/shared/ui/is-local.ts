/** Nobody else can open it. */
export function isLocal(address: string): boolean {
  return /^(?:localhost|127\.|\[::1])/.test(new URL(address).hostname);
}
