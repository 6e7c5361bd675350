declare module "subset-font" {
  export interface Options {
    readonly targetFormat: "woff2" | "sfnt";
    /** One value makes the axis static. */
    readonly variationAxes: Readonly<Record<string, number | { readonly min: number; readonly max: number }>>;
    readonly keepFeatures?: readonly string[];
  }
  export default function subsetFont(font: Buffer, characters: string, options: Options): Promise<Buffer>;
}
