/**
 * Three engines a page, whoever embeds. A frame that wants one says "I play" to every frame, itself too, and so all hear
 * the same order: the last three to have said it may have one. The word carries nothing, and can only end an engine.
 */
const WORD = "lockstep:I play";
const SLOTS = 3;
/** For the frame that gives way to end its engine first. */
const GIVE_WAY_MS = 60;
/** An engine that nobody clicked for waits until none has begun for so long, and the longer the later its frame stands. */
const QUIET_MS = 400;
const FRAMES_MAX = 200;

let seated: readonly unknown[] = [];
let heardAt = Number.NEGATIVE_INFINITY;

export const hasSlot = (): boolean => seated.includes(window);

export function watchSlot(onLost: () => void): void {
  addEventListener("message", ({ data, source }) => {
    if (data !== WORD) return;
    const was = hasSlot();
    seated = [...seated.filter((other) => other !== source), source].slice(-SLOTS);
    heardAt = performance.now();
    if (was && !hasSlot()) onLost();
  });
}

export function keepSlot(): void {
  for (const frame of new Set([...framesOfPage(), window])) frame.postMessage(WORD, "*");
}

export async function takeSlot(): Promise<void> {
  keepSlot();
  await rest(GIVE_WAY_MS);
  if (hasSlot()) return;
  await quiet();
  await takeSlot();
}

export async function quiet(): Promise<void> {
  const since = performance.now() - QUIET_MS;
  await rest(GIVE_WAY_MS * Math.max(0, framesOfPage().indexOf(window)) + (heardAt > since ? QUIET_MS : 0));
  if (heardAt > performance.now() - QUIET_MS) await quiet();
}

/** A window of another origin still tells which frames it has. */
function framesOfPage(): Window[] {
  const found = [window.top ?? window];
  for (const one of found)
    for (let i = 0; i < one.length && found.length < FRAMES_MAX; i += 1) found.push(one[i] as Window);
  return found.slice(1);
}

const rest = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
