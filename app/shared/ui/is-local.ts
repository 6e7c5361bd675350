/** Whether the URL points to this computer, so that nobody else can open it. */
export function isLocal(url: string): boolean {
  return /^(?:localhost|127\.|\[::1])/.test(new URL(url).hostname);
}
