/** Schemas, fuzz generators and UI strings for input from external clients. */
import type { MetadataTable } from "../entry.ts";
import { processId } from "../ranges.ts";
import { outsideInput } from "../outside.ts";

export const OUTSIDE_METADATA = {
  outside: {
    range: { client: processId(), input: outsideInput() },
    generators: "the gateway is tested with real clients and random bytes instead",
    strings: { "command.outside": ["From an external client", "来自外部客户端"] },
  },
} as const satisfies Partial<MetadataTable>;
