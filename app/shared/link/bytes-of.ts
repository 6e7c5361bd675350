/** A folder or a deleted file cannot be read, and counts as empty. */
export const bytesOf = async (file: Blob): Promise<Uint8Array> =>
  new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)));
