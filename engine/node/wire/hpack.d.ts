declare module "hpack.js" {
  interface Decompressor {
    write(block: Buffer): void;
    /** Throws on what is malformed. */
    execute(): void;
    read(): { readonly name: string; readonly value: string } | null;
  }
  const hpack: { decompressor: { create(options: { table: { maxSize: number } }): Decompressor } };
  export default hpack;
}
