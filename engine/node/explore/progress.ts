/** The progress line. A terminal shows it in place, and a log gets it now and then. */
import { performance } from "node:perf_hooks";
import { shortened } from "./output.ts";

const PLAIN_INTERVAL_MS = 15_000;
const ERASE_LINE = "\r\u001b[K";

type Terminal = Pick<NodeJS.WriteStream, "isTTY" | "columns"> & { write(text: string): unknown };

export class Progress {
  readonly #stream: Terminal;
  readonly #isInPlace: boolean;
  #isShown = false;
  #printedMs = -Infinity;

  constructor(stream: Terminal) {
    this.#stream = stream;
    this.#isInPlace = stream.isTTY && process.env["TERM"] !== "dumb";
  }

  show(line: string): void {
    if (this.#isInPlace) {
      // A line that wraps cannot be erased.
      this.#stream.write(ERASE_LINE + shortened(line, (this.#stream.columns || 80) - 1));
      this.#isShown = true;
    } else if (performance.now() - this.#printedMs >= PLAIN_INTERVAL_MS) {
      this.#stream.write(`${line}\n`);
      this.#printedMs = performance.now();
    }
  }

  /** Call this before printing anything else. */
  erase(): void {
    if (this.#isShown) this.#stream.write(ERASE_LINE);
    this.#isShown = false;
  }
}
