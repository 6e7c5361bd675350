declare module "hpack.js" {
  interface Decompressor {
    write(block: Buffer): void;
    /** Throws on a malformed header block. */
    execute(): void;
    read(): { readonly name: string; readonly value: string } | null;
  }
  const hpack: { decompressor: { create(options: { table: { maxSize: number } }): Decompressor } };
  export default hpack;
}
