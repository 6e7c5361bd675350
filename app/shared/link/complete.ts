/** Has the compiler hold that whatever the engine takes can be shared. */
import type { GenericSchema, InferOutput } from "valibot";

/** Every field of `T`, however deep, and every word that it may be: `.etcd.quotaBytes`, `.timing=paper`. */
type Paths<T> = T extends string
  ? `=${T}`
  : T extends readonly (infer Item)[]
    ? Paths<Item>
    : T extends object
      ? { [Key in keyof T & string]-?: `.${Key}${"" | Paths<T[Key]>}` }[keyof T & string]
      : T extends null
        ? "=null"
        : never;

type Forgotten<T, Schema extends GenericSchema> = Exclude<Paths<T>, Paths<InferOutput<Schema>>>;

/** A schema of `T`, if `Schema` knows all of it, optional fields too. Else the compiler's error names what is missing. */
export type Complete<T, Schema extends GenericSchema> = [Forgotten<T, Schema>] extends [never]
  ? GenericSchema<unknown, T>
  : { readonly forgotten: Forgotten<T, Schema> };
