/** Passes a run file from one page to another through IndexedDB, because it is too large for a URL. */

/** The fragment of a page whose story is too large for a link. */
export const STORY_FILE = "#story-file";

const STORE = "handed";

async function inStore<Result>(work: (store: IDBObjectStore) => IDBRequest<Result>): Promise<Result> {
  return await new Promise((resolve, reject) => {
    const openRequest = indexedDB.open("lockstep");
    openRequest.onupgradeneeded = () => openRequest.result.createObjectStore(STORE);
    openRequest.onerror = () => reject(new Error("no storage"));
    openRequest.onsuccess = () => {
      const transaction = openRequest.result.transaction(STORE, "readwrite");
      const request = work(transaction.objectStore(STORE));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(new Error("no room"));
      openRequest.result.close();
    };
  });
}

export async function storeFile(file: Blob): Promise<void> {
  await inStore((store) => store.put(file, 0));
}

/** Reads the file and deletes it. */
export async function takeFile(): Promise<Blob | null> {
  const file: unknown = await inStore((store) => {
    const request = store.get(0);
    store.clear();
    return request;
  }).catch(() => null);
  return file instanceof Blob ? file : null;
}
