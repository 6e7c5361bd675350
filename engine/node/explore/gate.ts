/** Lets runs proceed together, or one alone. */
export class Gate {
  readonly #shared = new Set<Promise<unknown>>();
  #exclusive: Promise<unknown> = Promise.resolve();

  /** Starts after the exclusive tasks that were requested earlier. */
  together<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#exclusive.then(task);
    const settled: Promise<unknown> = Promise.allSettled([result]).then(() => this.#shared.delete(settled));
    this.#shared.add(settled);
    return result;
  }

  /** Starts after all tasks that were requested earlier. */
  alone<T>(task: () => Promise<T>): Promise<T> {
    const result = Promise.all([this.#exclusive, ...this.#shared]).then(task);
    this.#exclusive = Promise.allSettled([result]);
    return result;
  }
}
