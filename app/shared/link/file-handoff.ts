/** A run file on its way from a story's page to the sandbox. It is too large for an address, so it waits in IndexedDB. */

const STORE = "handed";

async function inStore<Result>(work: (store: IDBObjectStore) => IDBRequest<Result>): Promise<Result> {
  return await new Promise((resolve, reject) => {
    const opening = indexedDB.open("lockstep");
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
    opening.onerror = () => reject(new Error("no storage"));
    opening.onsuccess = () => {
      const transaction = opening.result.transaction(STORE, "readwrite");
      const request = work(transaction.objectStore(STORE));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(new Error("no room"));
      opening.result.close();
    };
  });
}

export async function handOver(file: Blob): Promise<void> {
  await inStore((store) => store.put(file, 0));
}

/** Once: nothing stays behind. */
export async function takeOver(): Promise<Blob | null> {
  const file: unknown = await inStore((store) => {
    const request = store.get(0);
    store.clear();
    return request;
  }).catch(() => null);
  return file instanceof Blob ? file : null;
}
