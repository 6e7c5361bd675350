/** Starts the coordinator worker from a bundle. This is the page's side of `run-program.ts`. */

/** A classic worker from a blob: the only kind that every browser allows from file:// and in a sandboxed frame. */
export function startCoordinatorWorker(program: string): Worker {
  const source = new Blob([program], { type: "text/javascript" });
  const url = URL.createObjectURL(source);
  const worker = new Worker(url, { name: "coordinator" });
  worker.postMessage(source);
  worker.addEventListener("message", () => URL.revokeObjectURL(url), { once: true });
  return worker;
}
