/**
 * Limits a page to three running engines across all its embeds. A frame that needs an engine posts "I play" to every
 * frame, including itself, so all see the same order. The last three senders own the slots. The message carries no
 * data, and can only stop an engine.
 */
const SLOT_MESSAGE = "lockstep:I play";
const SLOTS = 3;
/** Time for the frame that loses its slot to stop its engine. */
const RELEASE_MS = 60;
/** An engine that the user did not request waits until no other has started for this long. Later frames wait longer. */
const QUIET_MS = 400;
const FRAMES_MAX = 200;

let slotOwners: readonly unknown[] = [];
let lastClaimAt = Number.NEGATIVE_INFINITY;

export const hasSlot = (): boolean => slotOwners.includes(window);

export const isQuiet = (): boolean => lastClaimAt <= performance.now() - QUIET_MS;

export function watchSlot(onLost: () => void): void {
  addEventListener("message", ({ data, source }) => {
    if (data !== SLOT_MESSAGE) return;
    const was = hasSlot();
    slotOwners = [...slotOwners.filter((other) => other !== source), source].slice(-SLOTS);
    lastClaimAt = performance.now();
    if (was && !hasSlot()) onLost();
  });
}

export function claimSlot(): void {
  for (const frame of new Set([...framesOfPage(), window])) frame.postMessage(SLOT_MESSAGE, "*");
}

export async function takeSlot(): Promise<void> {
  claimSlot();
  await sleepMs(RELEASE_MS);
  if (hasSlot()) return;
  await waitForQuiet();
  await takeSlot();
}

export async function waitForQuiet(): Promise<void> {
  const since = performance.now() - QUIET_MS;
  await sleepMs(RELEASE_MS * Math.max(0, framesOfPage().indexOf(window)) + (lastClaimAt > since ? QUIET_MS : 0));
  if (!isQuiet()) await waitForQuiet();
}

/** Even a cross-origin window lets its child frames be listed. */
export function framesOfPage(): Window[] {
  const found = [window.top ?? window];
  for (const one of found)
    for (let i = 0; i < one.length && found.length < FRAMES_MAX; i += 1) found.push(one[i] as Window);
  return found.slice(1);
}

export const sleepMs = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
